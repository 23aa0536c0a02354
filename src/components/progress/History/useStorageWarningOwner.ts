import { useEffect, useState } from 'react';
import type { SaveStatus } from '../../../features/progress/history-eviction.ts';

/** The component that shows the storage warning: the first one whose save failed. */
let owner: symbol | undefined;

/**
 * Picks one component per page to show the storage warning, and asks for confirmation before leaving with
 * unsaved code.
 *
 * @returns whether the calling component should show the warning
 */
export function useStorageWarningOwner(saved: SaveStatus): boolean {
  const [componentId] = useState(() => Symbol());
  const [isOwner, setIsOwner] = useState(false);
  useEffect(() => {
    if (saved === 'saved') return;
    owner ??= componentId;
    setIsOwner(owner === componentId);
    // Reloading or closing the page would lose the unsaved code.
    const confirmLeave = (event: Event) => event.preventDefault();
    addEventListener('beforeunload', confirmLeave);
    return () => {
      removeEventListener('beforeunload', confirmLeave);
      if (owner === componentId) owner = undefined;
      setIsOwner(false);
    };
  }, [saved, componentId]);
  return isOwner;
}
