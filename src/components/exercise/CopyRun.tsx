import { useState } from 'react';
import { stageHash, type SharedStage } from '../../features/exercise/run-link.ts';
import { Button } from '../ui/Button.tsx';
import { CopiedLink, copyLink, type Copied } from '../ui/CopiedLink.tsx';

/** A link to a run that broke somebody's code: “Can you repair it?” */
export function CopyRun({ run }: { readonly run: SharedStage }) {
  const [copied, setCopied] = useState<Copied>();
  const copy = () =>
    copyLink(
      async () => location.pathname + (await stageHash(run)),
      'how this code fails and can try to fix it',
    );
  return (
    <div>
      <Button look="link" onClick={() => void copy().then(setCopied)}>
        Copy link
      </Button>
      {/* The page has one status, its verdict. */}
      <div aria-live="polite">{copied && <CopiedLink copied={copied} label="Link to this run" />}</div>
    </div>
  );
}
