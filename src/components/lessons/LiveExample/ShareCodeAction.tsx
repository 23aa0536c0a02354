import { strToU8, zipSync } from 'fflate';
import { useEffect, useRef, useState } from 'react';
import type { SourceFiles } from '../../../grading/sandbox/runner-types.ts';
import { encodeExampleHash } from '../../../features/progress/share-example-link.ts';
import { saveAsFile } from '../../ui/saveAsFile.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { CopyLinkStatus, copyLink, type CopyLinkResult } from '../../ui/CopyLinkStatus.tsx';
import { slugify } from '../../../lib/text/slugify.ts';
import styles from './LiveExample.module.css';

interface ShareCodeActionProps {
  readonly format: 'link' | 'file';
  readonly title: string;
  readonly files: SourceFiles;
}

/** Copies a link to the code, or downloads it, when it mounts, and reports the result. */
export default function ShareCodeAction({ format, title, files }: ShareCodeActionProps) {
  const [result, setResult] = useState<CopyLinkResult>();

  useEffect(() => {
    let isCanceled = false;
    const sharing =
      format === 'link'
        ? copyLink(
            async () => location.pathname + (await encodeExampleHash({ example: title, files })),
            'this code and can run it',
          )
        : save(title, files);
    void sharing
      .catch((error: Error) => ({ sentence: error.message }))
      .then((result) => !isCanceled && setResult(result));
    return () => void (isCanceled = true);
  }, [format, title, files]);

  return (
    <div className={styles.share}>
      <CopyLinkStatus copied={result} label="Link to this code" />
    </div>
  );
}

async function save(title: string, files: SourceFiles): Promise<CopyLinkResult> {
  const name = saveAsFile(asOneFile(title, files));
  const names = Object.keys(files).map((path) => path.slice(1));
  return {
    sentence: names.length === 1 ? `Saved as ${name}.` : `Saved as ${name}, with ${names.join(', ')}.`,
  };
}

/** A single file is saved as it is, and several files as a ZIP archive. */
function asOneFile(title: string, files: SourceFiles) {
  const entries = Object.entries(files).map(([path, text]) => [path.slice(1), text] as const);
  const [[name, text]] = entries as [readonly [string, string]];
  if (entries.length === 1) return { name, content: text, type: 'text/plain' };
  const archive = zipSync(Object.fromEntries(entries.map(([name, text]) => [name, strToU8(text)])));
  return {
    name: `${slugify(title) || 'example'}.zip`,
    content: new Uint8Array(archive),
    type: 'application/zip',
  };
}

interface SharedCodeBannerProps {
  readonly hasRun: boolean;
  readonly onKeep: () => void;
  readonly onBack: () => void;
}

/** Warns that the editor shows someone else's code, before that code can run. */
export function SharedCodeBanner({ hasRun, onKeep, onBack }: SharedCodeBannerProps) {
  const banner = useRef<HTMLDivElement>(null);
  useEffect(() => {
    banner.current?.focus({ preventScroll: true });
    banner.current?.parentElement?.scrollIntoView();
  }, []);
  return (
    <div ref={banner} className={styles.banner} role="note" aria-label="Shared code" tabIndex={-1}>
      <p>
        <strong>This is shared code, not yours.</strong>{' '}
        {!hasRun && 'It hasn’t run yet. Read it, then click Run. '}
        Your own code is safe. “Keep this code” replaces it and runs the shared code. Your version stays in
        the history.
      </p>
      <ButtonRow>
        <Button onClick={onKeep}>Keep this code</Button>
        <Button onClick={onBack}>Back to my code</Button>
      </ButtonRow>
    </div>
  );
}
