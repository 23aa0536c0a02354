import { countPayments, countFailedPayments, roundSeconds } from '../../systems/incident/sample.ts';
import { roleNames, roles, describeDecisions } from '../../systems/incident/incident.ts';
import { clockAt } from '../../systems/incident/views.ts';
import { maxDecisions } from '../../features/incident-night/url-state.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { useCountdown } from '../ui/useCountdown.ts';
import { Decide, Decided, TakeBack } from './Decide.tsx';
import { go, type Shown } from './shown.ts';
import styles from './IncidentNight.module.css';
import { Invitation } from './Invitation.tsx';
import { Payments } from './Payments.tsx';
import { Seen } from './Seen.tsx';

/** The shared screen: it shows only the customers. */
export function Screen({ place, life, around }: Shown) {
  const { night, decided } = place;
  const { seconds, state } = life;
  const latest = seconds.slice(-roundSeconds);
  const lost = countFailedPayments(latest);
  const asked = latest.flatMap(({ payments }) => payments).length;
  const waiting = countPayments('waits', latest);
  const left = maxDecisions - decided.length;
  return (
    <div className={styles.screen}>
      <div>
        <p className={styles.over}>
          {night.title}, {clockAt(night, seconds.length)}
        </p>
        <h1 tabIndex={-1}>
          {decided.length === 0
            ? night.call
            : lost === 0
              ? `In the last ten seconds, ${waiting === 0 ? 'every payment succeeded' : 'no payment timed out'}.`
              : `In the last ten seconds, ${lost} of ${asked} payments failed.`}
        </h1>
        {decided.length > 0 && <p className={styles.lead}>You {describeDecisions(decided.at(-1)!)}.</p>}
        <Payments night={night} seconds={seconds} decided={decided} />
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
            <dt>{left === 1 ? 'decision left' : 'decisions left'}</dt>
            <dd>{left}</dd>
          </div>
          <Talk key={decided.length} />
        </dl>
        <Decide place={place} question="What do you do?" />
        <ButtonRow>
          <TakeBack place={place} />
          <Button
            onClick={() =>
              go({ ...place, decided: [...decided, ...Array.from({ length: left }, () => 'wait' as const)] })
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
                <Seen {...{ role, night, seconds, decided }} />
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
        <Decided place={place} />
        <Invitation place={place} isFirst={decided.length === 0} around={around} />
      </aside>
    </div>
  );
}

/** Time to talk before the next decision. */
function Talk() {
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
