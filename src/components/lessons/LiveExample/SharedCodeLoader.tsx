import { useEffect, useState } from 'react';
import { useLocation } from '@docusaurus/router';
import { isShareHash } from '../../../features/progress/share-hash-prefix.ts';
import { Button } from '../../ui/Button.tsx';
import notice from '../../ui/Notice.module.css';
import { setShareLinkState, exampleFilesByTitle } from './share-link-store.ts';

/**
 * Decodes a share link and passes its code to the matching example, or shows an error. It never runs the
 * code.
 */
export function SharedCodeLoader() {
  const location = useLocation();
  const [errorMessage, setErrorMessage] = useState<string>();

  useEffect(() => {
    const { pathname, hash } = location;
    setErrorMessage(undefined);
    if (!isShareHash(hash)) return setShareLinkState({ kind: 'none' });
    setShareLinkState({ kind: 'opening' });
    let isCanceled = false;
    open(hash).then(
      (code) => !isCanceled && setShareLinkState({ kind: 'arrived', pathname, ...code }),
      (error: Error) => {
        if (isCanceled) return;
        setShareLinkState({ kind: 'none' });
        setErrorMessage(error.message);
      },
    );
    return () => {
      isCanceled = true;
      setShareLinkState({ kind: 'none' }); // otherwise a reload would open the link again
    };
  }, [location]); // opening the same link again creates a new location

  if (errorMessage === undefined) return null;
  return (
    <div className={notice.floating} role="alert">
      <p>{errorMessage}</p>
      <Button onClick={() => setErrorMessage(undefined)}>Close</Button>
    </div>
  );
}

async function open(hash: string) {
  const { decodeExampleHash, applySharedCode } = await import(
    /* webpackChunkName: "lockstep-share" */ '../../../features/progress/share-example-link.ts'
  ).catch(() => {
    throw new Error(
      'The code in this link was not opened: part of this page failed to load. Check your connection and reload.',
    );
  });
  const code = await decodeExampleHash(hash);
  return { example: code.example, files: applySharedCode(exampleFilesByTitle, code) };
}
