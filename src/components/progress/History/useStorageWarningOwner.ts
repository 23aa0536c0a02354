import { useEffect, useState } from 'react';
import type { SaveStatus } from '../../../features/progress/history.ts';

/** Which part of the page says that something could not be stored: only the first one that noticed. */
let teller: symbol | undefined;

/** @returns true if this part of the page should say it */
export function useStorageWarningOwner(saved: SaveStatus): boolean {
  const [me] = useState(() => Symbol());
  const [tells, setTells] = useState(false);
  useEffect(() => {
    if (saved === 'saved') return;
    teller ??= me;
    setTells(teller === me);
    // A reload would lose it, too.
    const ask = (event: Event) => event.preventDefault();
    addEventListener('beforeunload', ask);
    return () => {
      removeEventListener('beforeunload', ask);
      if (teller === me) teller = undefined;
      setTells(false);
    };
  }, [saved, me]);
  return tells;
}
