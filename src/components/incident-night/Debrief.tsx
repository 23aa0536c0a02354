import { useEffect, useState } from 'react';
import { incidents } from '../../systems/incident/index.ts';
import { countFailedPayments, roundCount } from '../../systems/incident/incident-sample.ts';
import {
  possibleDecisions,
  actionOfDecision,
  roleNames,
  describeDecisions,
  type IncidentDecision,
  type Incident,
} from '../../systems/incident/incident.ts';
import type { IncidentSimulator } from '../../features/incident-night/worker-client.ts';
import { drillHash } from '../../features/incident-night/url-state.ts';
import { DecisionList } from './DecisionButtons.tsx';
import type { DrillViewProps } from './drillContext.ts';
import styles from './IncidentNight.module.css';
import { PaymentsChart } from './PaymentsChart.tsx';

/**
 * The debrief after a drill: the root cause, what each role could see, and the outcome of every other first
 * decision.
 */
export function Debrief({
  position,
  run,
  context: { simulator, lessons, courseUrl: course },
}: DrillViewProps) {
  const { night: incident, decided } = position;
  const lost = countFailedPayments(run.seconds);
  const alternatives = useAlternativeOutcomes(simulator, incident);
  const lostWithoutAction = alternatives.find(({ same }) => same.includes('wait'))?.lost;
  const next = incidents[incidents.indexOf(incident) + 1];
  return (
    <div className={styles.debrief}>
      <p className={styles.over}>Debrief: {incident.title}</p>
      <h1 tabIndex={-1}>
        {lost === 0 ? 'No payments failed.' : `${lost} ${lost === 1 ? 'payment' : 'payments'} failed.`}
      </h1>
      <p className={styles.lead}>
        {lostWithoutAction === undefined
          ? 'Simulating what would have happened without your intervention…'
          : `Without any intervention, ${lostWithoutAction} would have failed.`}
      </p>
      <PaymentsChart incident={incident} seconds={run.seconds} decided={decided} />
      <DecisionList position={position} />
      <h2>Root cause</h2>
      <p>{incident.truth}</p>
      <h2>What each role could see</h2>
      <p>No single role had enough information to diagnose the incident.</p>
      <ul>
        {incident.signs.map(({ role, saw, but }) => (
          <li key={role}>
            <b>{roleNames[role]}</b> saw that {saw}. But {but}
          </li>
        ))}
      </ul>
      <h2>What if your first decision had been different?</h2>
      <p className={styles.soft} role="status">
        Failed payments for each possible first decision, with no further action after it. Simulated{' '}
        {alternatives.flatMap(({ same }) => same).length} of {possibleDecisions.length} decisions.
      </p>
      <ol className={styles.others}>
        {alternatives.map(({ lost, same }) => (
          <li key={lost} data-yours={same.includes(decided[0]!)}>
            <b>{lost}</b>
            <i style={{ width: `${lost / 8}%` }} />
            <span>{describeGroup(same)}</span>
          </li>
        ))}
      </ol>
      <h2>Three questions for your own system</h2>
      <ol>
        {incident.questions.map((question) => (
          <li key={question}>{question}</li>
        ))}
      </ol>
      <h2>Related lessons</h2>
      <ul>
        {lessons
          .filter(({ path }) => incident.lessons.includes(path))
          .map(({ path, title }) => (
            <li key={path}>{course === undefined ? title : <a href={course + path.slice(1)}>{title}</a>}</li>
          ))}
      </ul>
      <p>
        <a href={drillHash({ ...position, decided: [] })}>Repeat this drill</a>
        {next && (
          <>
            {' or '}
            <a href={drillHash({ night: next, decided: [], seat: 'screen' })}>
              start the next one: {next.title}
            </a>
          </>
        )}
      </p>
    </div>
  );
}

interface AlternativeOutcome {
  readonly lost: number;
  /** All first decisions with this result. */
  readonly same: readonly IncidentDecision[];
}

/**
 * Simulates the incident again with each possible first decision, updating as the results arrive. Sorted by
 * fewest failed payments.
 */
function useAlternativeOutcomes(
  simulator: IncidentSimulator,
  incident: Incident,
): readonly AlternativeOutcome[] {
  const [alternatives, setAlternatives] = useState<readonly AlternativeOutcome[]>([]);
  useEffect(() => {
    let isCanceled = false;
    const decisionsByLosses = new Map<number, readonly IncidentDecision[]>();
    void (async () => {
      for (const decision of possibleDecisions) {
        const lost = countFailedPayments(
          (await simulator.simulate(incident, [decision], roundCount)).seconds,
        );
        if (isCanceled) return;
        decisionsByLosses.set(lost, [...(decisionsByLosses.get(lost) ?? []), decision]);
        setAlternatives(
          [...decisionsByLosses]
            .toSorted(([one], [other]) => one - other)
            .map(([lost, same]) => ({ lost, same })),
        );
      }
    })();
    return () => void (isCanceled = true);
  }, [simulator, incident]);
  return alternatives;
}

/** For example, `transferred leadership to n2, n4 or n5; restarted n1`. */
const describeGroup = (same: readonly IncidentDecision[]): string =>
  [...new Set(same.map(actionOfDecision))]
    .map((action) => describeDecisions(...same.filter((decision) => actionOfDecision(decision) === action)))
    .join('; ');
