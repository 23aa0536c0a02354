import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { roundSeconds, type IncidentRun } from '../../systems/incident/sample.ts';
import type { IncidentSimulator } from '../../features/incident-night/worker-client.ts';
import { hashOf, maxDecisions, readDrillHash, type DrillPosition } from '../../features/incident-night/url-state.ts';
import { Notice } from '../ui/Notice.tsx';
import { Debrief } from './Debrief.tsx';
import styles from './IncidentNight.module.css';
import { Phone, Roles } from './Phone.tsx';
import { Screen } from './Screen.tsx';
import type { Around, Shown } from './shown.ts';
import { Start } from './Start.tsx';

/** A team plays a failing cluster. Each of its devices runs the whole cluster, and hears only of the decisions. */
export function IncidentNight(around: Around) {
  const { place, problem } = usePlace();
  const { life, isLost } = useLife(around.lives, place);
  const top = useRef<HTMLElement>(null);
  const heard = life && `${place?.night.id}${life.state}${String(place?.seat)}`;
  const before = useRef(heard);
  useEffect(() => {
    // While the cluster runs, nothing is heard yet.
    if (!heard || before.current === heard) return;
    // The reader has decided something, and begins anew at the top. On the first visit, nothing moves.
    if (before.current !== undefined) {
      scrollTo({ top: 0 });
      top.current?.querySelector('h1')?.focus({ preventScroll: true });
    }
    before.current = heard;
  }, [heard]);
  return (
    <main ref={top} className={styles.page} aria-busy={place !== undefined && !life}>
      {problem && <Notice role="alert">{problem}</Notice>}
      {isLost && (
        <Notice role="alert">The simulator didn’t load. Check your connection and reload the page.</Notice>
      )}
      {place === undefined ? (
        <Start {...around} />
      ) : place.seat === 'choice' ? (
        <Roles place={place} />
      ) : life ? (
        <Seat place={place} life={life} around={around} />
      ) : (
        !isLost && <h1 tabIndex={-1}>Simulating the next {roundSeconds} seconds…</h1>
      )}
    </main>
  );
}

function Seat(shown: Shown) {
  const { seat, decided } = shown.place;
  if (seat !== 'screen') return <Phone {...shown} />;
  return decided.length < maxDecisions ? <Screen {...shown} /> : <Debrief {...shown} />;
}

/** The place that the address names. A change of the address is all that happens when somebody decides. */
function usePlace(): { readonly place?: DrillPosition | undefined; readonly problem?: string } {
  // A server renders the start.
  const hash = useSyncExternalStore(
    listen,
    () => location.hash,
    () => '',
  );
  try {
    return { place: readDrillHash(hash) };
  } catch (error) {
    return { problem: (error as Error).message };
  }
}

function listen(tell: () => void) {
  addEventListener('hashchange', tell);
  return () => removeEventListener('hashchange', tell);
}

/** @returns `isLost` if the code of the cluster did not arrive */
function useLife(lives: IncidentSimulator, place: DrillPosition | undefined) {
  const [known, setKnown] = useState<{ readonly key: string; readonly life: IncidentRun | undefined }>();
  const key = place && hashOf({ ...place, seat: 'screen' });
  useEffect(() => {
    if (!place || !key) return;
    let left = false;
    void lives
      .simulate(place.night, place.decided, place.decided.length + 1)
      .catch(() => undefined)
      .then((life) => !left && setKnown({ key, life }));
    return () => void (left = true);
    // oxlint-disable-next-line react/exhaustive-deps -- the key says what matters of the place
  }, [lives, key]);
  const here = known?.key === key ? known : undefined;
  return { life: here?.life, isLost: here !== undefined && !here.life };
}
