import { useEffect } from 'react';
import type { ClusterLabState } from '../../features/cluster-lab/lab-state.ts';
import { writeLabHash } from '../../features/cluster-lab/link.ts';
import { linkOf } from '../../features/cluster-lab/from-link.ts';

/** How long the playhead must stay still before the URL is updated. */
const debounceMs = 500;

/** Keeps the lab's state in the page's URL, unless it's too long for one. */
export function useUrlState(lab: ClusterLabState, own: boolean, isEnabled: boolean): void {
  const { branches: futures, moment, pendingSeek: arrival } = lab;
  useEffect(() => {
    if (!isEnabled || arrival !== null) return;
    let isCanceled = false;
    const timer = setTimeout(() => {
      writeLabHash(linkOf(lab, own)).then(
        (hash) => !isCanceled && history.replaceState(history.state, '', hash),
        () => {},
      );
    }, debounceMs);
    return () => {
      isCanceled = true;
      clearTimeout(timer);
    };
  }, [futures, moment, arrival, own, isEnabled]);
}
