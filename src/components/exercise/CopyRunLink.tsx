import { useState } from 'react';
import { writeRunHash, type SharedSolutionRun } from '../../features/exercise/run-link.ts';
import { Button } from '../ui/Button.tsx';
import { CopyLinkStatus, copyLink, type CopyLinkResult } from '../ui/CopyLinkStatus.tsx';

/** A button that copies a link to a failing run, with the code that failed. */
export function CopyRunLink({ run }: { readonly run: SharedSolutionRun }) {
  const [copied, setCopied] = useState<CopyLinkResult>();
  const copy = () =>
    copyLink(
      async () => location.pathname + (await writeRunHash(run)),
      'how this code fails and can try to fix it',
    );
  return (
    <div>
      <Button variant="link" onClick={() => void copy().then(setCopied)}>
        Copy link
      </Button>
      {/* Not `role="status"`: the verdict is the page's only status. */}
      <div aria-live="polite">{copied && <CopyLinkStatus copied={copied} label="Link to this run" />}</div>
    </div>
  );
}
