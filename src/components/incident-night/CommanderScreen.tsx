import { countPayments, countFailedPayments, roundSeconds } from '../../systems/incident/incident-sample.ts';
import { roleNames, roles, describeDecisions } from '../../systems/incident/incident.ts';
import { formatTimeOfDay } from '../../systems/incident/role-dashboards.ts';
import { maxDrillDecisions } from '../../features/incident-night/url-state.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { useCountdown } from '../ui/useCountdown.ts';
import { DecisionButtons, DecisionList, UndoDecisionButton } from './DecisionButtons.tsx';
import { navigateToDrillPosition, type DrillViewProps } from './drillContext.ts';
import styles from './IncidentNight.module.css';
import { JoinDrillInvitation } from './JoinDrillInvitation.tsx';
import { PaymentsChart } from './PaymentsChart.tsx';
import { RoleDashboard } from './RoleDashboard.tsx';

/** The incident commander's shared screen, which shows only the impact on customers. */
export function CommanderScreen({ position, run, context }: DrillViewProps) {
  const { night: incident, decided } = position;
  const { seconds, state } = run;
  const latest = seconds.slice(-roundSeconds);
  const lost = countFailedPayments(latest);
  const attempted = latest.flatMap(({ payments }) => payments).length;
  const waiting = countPayments('waits', latest);
  const decisionsLeft = maxDrillDecisions - decided.length;
  return (
    <div className={styles.screen}>
      <div>
        <p className={styles.over}>
          {incident.title}, {formatTimeOfDay(incident, seconds.length)}
        </p>
        <h1 tabIndex={-1}>
          {decided.length === 0
            ? incident.call
            : lost === 0
              ? `In the last ten seconds, ${waiting === 0 ? 'every payment succeeded' : 'no payment timed out'}.`
              : `In the last ten seconds, ${lost} of ${attempted} payments failed.`}
        </h1>
        {decided.length > 0 && <p className={styles.lead}>You {describeDecisions(decided.at(-1)!)}.</p>}
        <PaymentsChart incident={incident} seconds={seconds} decided={decided} />
        <dl className={styles.figures}>
          <div data-bad={countFailedPayments(seconds) > 0}>
            <dt>failed so far</dt>
            <dd>{countFailedPayments(seconds)}</dd>
          </div>
          {waiting > 0 && (
            <div data-bad>
              <dt>pending</dt>
              <dd>{waiting}</dd>
            </div>
          )}
          <div>
            <dt>{decisionsLeft === 1 ? 'decision left' : 'decisions left'}</dt>
            <dd>{decisionsLeft}</dd>
          </div>
          <DiscussionTimer key={decided.length} />
        </dl>
        <DecisionButtons position={position} question="What do you do?" />
        <ButtonRow>
          <UndoDecisionButton position={position} />
          <Button
            onClick={() =>
              navigateToDrillPosition({
                ...position,
                decided: [...decided, ...Array.from({ length: decisionsLeft }, () => 'wait' as const)],
              })
            }
          >
            Skip to the debrief
          </Button>
        </ButtonRow>
        <details className={styles.all}>
          <summary>Show all roles on this screen</summary>
          <div>
            {roles.map((role) => (
              <section key={role}>
                <h2>{roleNames[role]}</h2>
                <RoleDashboard {...{ role, incident, seconds, decided }} />
              </section>
            ))}
          </div>
        </details>
      </div>
      <aside>
        <p className={styles.state}>
          Sync code, which should match on every device: <strong>{state}</strong>
        </p>
        <p className={styles.soft}>
          A device with a different code has missed a decision. The devices aren’t connected: each runs its
          own copy of the simulation, so everyone has to enter every decision.
        </p>
        <DecisionList position={position} />
        <JoinDrillInvitation position={position} isFirst={decided.length === 0} context={context} />
      </aside>
    </div>
  );
}

/** A timer for the discussion before the next decision. */
function DiscussionTimer() {
  const { clock, isOver, runs, press } = useCountdown(90);
  return (
    <div>
      <dt>
        <Button look="link" onClick={press}>
          {isOver ? 'restart the timer' : runs ? 'stop the timer' : 'to discuss: start the timer'}
        </Button>
      </dt>
      <dd>{isOver ? 'Decide' : clock}</dd>
    </div>
  );
}
