import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { roundSeconds, type IncidentRun } from '../../systems/incident/incident-sample.ts';
import type { IncidentSimulator } from '../../features/incident-night/worker-client.ts';
import {
  drillHash,
  maxDrillDecisions,
  readDrillHash,
  type DrillUrlState,
} from '../../features/incident-night/url-state.ts';
import { Notice } from '../ui/Notice.tsx';
import { Debrief } from './Debrief.tsx';
import styles from './IncidentNight.module.css';
import { ParticipantScreen, RolePicker } from './ParticipantScreen.tsx';
import { CommanderScreen } from './CommanderScreen.tsx';
import type { DrillHostConfig, DrillViewProps } from './drillContext.ts';
import { DrillPicker } from './DrillPicker.tsx';

/**
 * The incident drill, in which a team responds to a failing cluster. The devices aren't connected: each runs
 * the same deterministic simulation from the same decisions.
 */
export function IncidentNight(context: DrillHostConfig) {
  const { position, problem } = useDrillPosition();
  const { run, loadFailed } = useIncidentRun(context.simulator, position);
  const top = useRef<HTMLElement>(null);
  const viewKey = run && `${position?.night.id}${run.state}${String(position?.seat)}`;
  const previousKey = useRef(viewKey);
  useEffect(() => {
    // There's no key while the simulation is still running.
    if (!viewKey || previousKey.current === viewKey) return;
    // After a decision, scroll to the top and focus the heading, but not on the first visit.
    if (previousKey.current !== undefined) {
      scrollTo({ top: 0 });
      top.current?.querySelector('h1')?.focus({ preventScroll: true });
    }
    previousKey.current = viewKey;
  }, [viewKey]);
  return (
    <main ref={top} className={styles.page} aria-busy={position !== undefined && !run}>
      {problem && <Notice role="alert">{problem}</Notice>}
      {loadFailed && (
        <Notice role="alert">The simulator didn’t load. Check your connection and reload the page.</Notice>
      )}
      {position === undefined ? (
        <DrillPicker {...context} />
      ) : position.seat === 'choice' ? (
        <RolePicker position={position} />
      ) : run ? (
        <DrillView position={position} run={run} context={context} />
      ) : (
        !loadFailed && <h1 tabIndex={-1}>Simulating the next {roundSeconds} seconds…</h1>
      )}
    </main>
  );
}

function DrillView(props: DrillViewProps) {
  const { seat, decided } = props.position;
  if (seat !== 'screen') return <ParticipantScreen {...props} />;
  return decided.length < maxDrillDecisions ? <CommanderScreen {...props} /> : <Debrief {...props} />;
}

/** Reads the drill's state from the URL hash. Making a decision only changes the hash. */
function useDrillPosition(): { readonly position?: DrillUrlState | undefined; readonly problem?: string } {
  // The server renders the start page.
  const hash = useSyncExternalStore(
    subscribeToHash,
    () => location.hash,
    () => '',
  );
  try {
    return { position: readDrillHash(hash) };
  } catch (error) {
    return { problem: (error as Error).message };
  }
}

function subscribeToHash(listener: () => void) {
  addEventListener('hashchange', listener);
  return () => removeEventListener('hashchange', listener);
}

/**
 * Simulates the drill up to this position.
 *
 * @returns the run, or `loadFailed` if the simulator's code didn't load
 */
function useIncidentRun(simulator: IncidentSimulator, position: DrillUrlState | undefined) {
  const [result, setResult] = useState<{ readonly key: string; readonly run: IncidentRun | undefined }>();
  const key = position && drillHash({ ...position, seat: 'screen' });
  useEffect(() => {
    if (!position || !key) return;
    let isCanceled = false;
    void simulator
      .simulate(position.night, position.decided, position.decided.length + 1)
      .catch(() => undefined)
      .then((run) => !isCanceled && setResult({ key, run }));
    return () => void (isCanceled = true);
    // oxlint-disable-next-line react/exhaustive-deps -- the key covers every part of the position that affects the run
  }, [simulator, key]);
  const current = result?.key === key ? result : undefined;
  return { run: current?.run, loadFailed: current !== undefined && !current.run };
}
