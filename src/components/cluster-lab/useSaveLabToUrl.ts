import { useEffect } from 'react';
import type { ClusterLabState } from '../../features/cluster-lab/lab-state.ts';
import { encodeLabHash } from '../../features/cluster-lab/lab-hash-codec.ts';
import { labStateToLink } from '../../features/cluster-lab/link-state-conversion.ts';

/** How long the playhead must stay still before the URL is updated. */
const debounceMs = 500;

/** Keeps the lab's state in the page's URL, unless it's too long for one. */
export function useSaveLabToUrl(lab: ClusterLabState, usesLearnerCode: boolean, isEnabled: boolean): void {
  const { branches, playhead, pendingSeek } = lab;
  useEffect(() => {
    if (!isEnabled || pendingSeek !== null) return;
    let isCanceled = false;
    const timer = setTimeout(() => {
      encodeLabHash(labStateToLink(lab, usesLearnerCode)).then(
        (hash) => !isCanceled && history.replaceState(history.state, '', hash),
        () => {},
      );
    }, debounceMs);
    return () => {
      isCanceled = true;
      clearTimeout(timer);
    };
  }, [branches, playhead, pendingSeek, usesLearnerCode, isEnabled]);
}
