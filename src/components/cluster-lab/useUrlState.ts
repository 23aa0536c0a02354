import { useEffect } from 'react';
import type { Lab } from '../../features/cluster-lab/lab.ts';
import { packLink } from '../../features/cluster-lab/link.ts';
import { linkOf } from '../../features/cluster-lab/from-link.ts';

/** How long the reader must stay at a moment before the address of the page changes to it, in milliseconds. */
const settle = 500;

/** Keeps the state of the lab in the address of its page, unless it is too long for an address. */
export function useAddress(lab: Lab, own: boolean, on: boolean): void {
  const { futures, moment, arrival } = lab;
  useEffect(() => {
    if (!on || arrival !== null) return;
    let left = false;
    const timer = setTimeout(() => {
      packLink(linkOf(lab, own)).then(
        (hash) => !left && history.replaceState(history.state, '', hash),
        () => {},
      );
    }, settle);
    return () => {
      left = true;
      clearTimeout(timer);
    };
  }, [futures, moment, arrival, own, on]);
}
