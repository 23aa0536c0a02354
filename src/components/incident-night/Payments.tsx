import { countPayments, countFailedPayments, roundSeconds, rounds, type IncidentSample } from '../../systems/incident/sample.ts';
import type { IncidentDecision, Incident } from '../../systems/incident/incident.ts';
import { clockAt } from '../../systems/incident/views.ts';
import styles from './IncidentNight.module.css';

interface PaymentsProps {
  readonly night: Incident;
  readonly seconds: readonly IncidentSample[];
  readonly decided: readonly IncidentDecision[];
}

/** Each second of the night as a bar: the red part could not pay. Decisions are marked where they were taken. */
export function Payments({ night, seconds, decided }: PaymentsProps) {
  const lost = countFailedPayments(seconds);
  const first = seconds.findIndex(({ payments }) => payments.includes('lost'));
  const all = seconds.flatMap(({ payments }) => payments).length;
  const told =
    lost === 0
      ? `None of the ${all} payments failed.`
      : `${lost} of ${all} payments failed, starting at ${clockAt(night, first)}.`;
  return (
    <figure className={styles.payments}>
      <div role="img" aria-label={told}>
        {Array.from({ length: roundSeconds * rounds }, (_, nth) => {
          const second = seconds[nth];
          return (
            <i
              key={nth}
              data-decided={
                nth % roundSeconds === 0 && decided[nth / roundSeconds - 1] ? nth / roundSeconds : undefined
              }
              style={second && { background: `linear-gradient(${bandsOf(second)})` }}
            />
          );
        })}
      </div>
      <figcaption>
        Each bar is one second, with five payments. Red payments timed out after a second without a response.
        {countPayments('waits', seconds) > 0 && ' Faded payments are still pending.'}
      </figcaption>
    </figure>
  );
}

/** The colours of a bar from the top. */
function bandsOf(second: IncidentSample): string {
  const percent = (count: number) => `${(count / second.payments.length) * 100}%`;
  const lost = countFailedPayments([second]);
  const open = lost + countPayments('waits', [second]);
  return `var(--ls-fault) ${percent(lost)}, var(--waits) 0 ${percent(open)}, var(--ls-square) 0`;
}
