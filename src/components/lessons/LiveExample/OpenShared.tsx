import { useEffect, useState } from 'react';
import { useLocation } from '@docusaurus/router';
import { isShareHash } from '../../../features/progress/share-prefix.ts';
import { Button } from '../../ui/Button.tsx';
import notice from '../../ui/Notice.module.css';
import { arrive, examplesHere } from './inbox.ts';

/** Gives the code of a share link to its example, or says why it cannot. It runs nothing. */
export function OpenShared() {
  const here = useLocation();
  const [trouble, setTrouble] = useState<string>();

  useEffect(() => {
    const { pathname, hash } = here;
    setTrouble(undefined);
    if (!isShareHash(hash)) return arrive({ kind: 'none' });
    arrive({ kind: 'opening' });
    let left = false;
    open(hash).then(
      (code) => !left && arrive({ kind: 'arrived', pathname, ...code }),
      (error: Error) => {
        if (left) return;
        arrive({ kind: 'none' });
        setTrouble(error.message);
      },
    );
    return () => {
      left = true;
      arrive({ kind: 'none' }); // otherwise a reload would open the link again
    };
  }, [here]); // opening the same link again creates a new location

  if (trouble === undefined) return null;
  return (
    <div className={notice.floating} role="alert">
      <p>{trouble}</p>
      <Button onClick={() => setTrouble(undefined)}>Close</Button>
    </div>
  );
}

async function open(hash: string) {
  const { readShareHash, openIn } = await import(
    /* webpackChunkName: "lockstep-share" */ '../../../features/progress/share.ts'
  ).catch(() => {
    throw new Error(
      'The code in this link was not opened: part of this page failed to load. Check your connection and reload.',
    );
  });
  const code = await readShareHash(hash);
  return { example: code.example, files: openIn(examplesHere, code) };
}
