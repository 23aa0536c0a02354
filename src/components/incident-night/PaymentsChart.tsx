import {
  countPayments,
  countFailedPayments,
  roundSeconds,
  roundCount,
  type IncidentSample,
} from '../../systems/incident/incident-sample.ts';
import type { IncidentDecision, Incident } from '../../systems/incident/incident.ts';
import { formatTimeOfDay } from '../../systems/incident/role-dashboards.ts';
import styles from './IncidentNight.module.css';

interface PaymentsChartProps {
  readonly incident: Incident;
  readonly seconds: readonly IncidentSample[];
  readonly decided: readonly IncidentDecision[];
}

/**
 * A chart with a bar for each second, in which failed payments are red. Markers show when decisions were
 * made.
 */
export function PaymentsChart({ incident, seconds, decided }: PaymentsChartProps) {
  const lost = countFailedPayments(seconds);
  const first = seconds.findIndex(({ payments }) => payments.includes('lost'));
  const total = seconds.flatMap(({ payments }) => payments).length;
  const summary =
    lost === 0
      ? `None of the ${total} payments failed.`
      : `${lost} of ${total} payments failed, starting at ${formatTimeOfDay(incident, first)}.`;
  return (
    <figure className={styles.payments}>
      <div role="img" aria-label={summary}>
        {Array.from({ length: roundSeconds * roundCount }, (_, index) => {
          const second = seconds[index];
          return (
            <i
              key={index}
              data-decided={
                index % roundSeconds === 0 && decided[index / roundSeconds - 1]
                  ? index / roundSeconds
                  : undefined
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

/** The gradient stops of one bar, from the top: failed, pending, succeeded. */
function bandsOf(second: IncidentSample): string {
  const percent = (count: number) => `${(count / second.payments.length) * 100}%`;
  const lost = countFailedPayments([second]);
  const open = lost + countPayments('waits', [second]);
  return `var(--ls-fault) ${percent(lost)}, var(--waits) 0 ${percent(open)}, var(--ls-square) 0`;
}
