import { useEffect, useState } from 'react';
import { incidents } from '../../systems/incident/index.ts';
import { countFailedPayments, rounds } from '../../systems/incident/sample.ts';
import {
  decisions,
  actionOf,
  roleNames,
  describeDecisions,
  type IncidentDecision,
  type Incident,
} from '../../systems/incident/incident.ts';
import type { IncidentSimulator } from '../../features/incident-night/worker-client.ts';
import { hashOf } from '../../features/incident-night/url-state.ts';
import { Decided } from './Decide.tsx';
import type { Shown } from './shown.ts';
import styles from './IncidentNight.module.css';
import { Payments } from './Payments.tsx';

/** Root cause, who could know it, and what each other first decision would have done. */
export function Debrief({ place, life, around: { lives, lessons, course } }: Shown) {
  const { night, decided } = place;
  const lost = countFailedPayments(life.seconds);
  const others = useOthers(lives, night);
  const waiting = others.find(({ same }) => same.includes('wait'))?.lost;
  const next = incidents[incidents.indexOf(night) + 1];
  return (
    <div className={styles.debrief}>
      <p className={styles.over}>Debrief: {night.title}</p>
      <h1 tabIndex={-1}>
        {lost === 0 ? 'No payments failed.' : `${lost} ${lost === 1 ? 'payment' : 'payments'} failed.`}
      </h1>
      <p className={styles.lead}>
        {waiting === undefined
          ? 'Simulating what would have happened without your intervention…'
          : `Without any intervention, ${waiting} would have failed.`}
      </p>
      <Payments night={night} seconds={life.seconds} decided={decided} />
      <Decided place={place} />
      <h2>Root cause</h2>
      <p>{night.truth}</p>
      <h2>What each role could see</h2>
      <p>No single role had enough information to diagnose the incident.</p>
      <ul>
        {night.signs.map(({ role, saw, but }) => (
          <li key={role}>
            <b>{roleNames[role]}</b> saw that {saw}. But {but}
          </li>
        ))}
      </ul>
      <h2>What if your first decision had been different?</h2>
      <p className={styles.soft} role="status">
        Failed payments for each possible first decision, with no further action after it. Simulated{' '}
        {others.flatMap(({ same }) => same).length} of {decisions.length} decisions.
      </p>
      <ol className={styles.others}>
        {others.map(({ lost, same }) => (
          <li key={lost} data-yours={same.includes(decided[0]!)}>
            <b>{lost}</b>
            <i style={{ width: `${lost / 8}%` }} />
            <span>{inWords(same)}</span>
          </li>
        ))}
      </ol>
      <h2>Three questions for your own system</h2>
      <ol>
        {night.questions.map((question) => (
          <li key={question}>{question}</li>
        ))}
      </ol>
      <h2>Related lessons</h2>
      <ul>
        {lessons
          .filter(({ path }) => night.lessons.includes(path))
          .map(({ path, title }) => (
            <li key={path}>{course === undefined ? title : <a href={course + path.slice(1)}>{title}</a>}</li>
          ))}
      </ul>
      <p>
        <a href={hashOf({ ...place, decided: [] })}>Repeat this drill</a>
        {next && (
          <>
            {' or '}
            <a href={hashOf({ night: next, decided: [], seat: 'screen' })}>
              start the next one: {next.title}
            </a>
          </>
        )}
      </p>
    </div>
  );
}

interface Other {
  readonly lost: number;
  /** All first decisions with this result. */
  readonly same: readonly IncidentDecision[];
}

/** Lives the night again with each first decision, one after the other. The fewest lost payments come first. */
function useOthers(lives: IncidentSimulator, night: Incident): readonly Other[] {
  const [others, setOthers] = useState<readonly Other[]>([]);
  useEffect(() => {
    let left = false;
    const by = new Map<number, readonly IncidentDecision[]>();
    void (async () => {
      for (const decision of decisions) {
        const lost = countFailedPayments((await lives.simulate(night, [decision], rounds)).seconds);
        if (left) return;
        by.set(lost, [...(by.get(lost) ?? []), decision]);
        setOthers([...by].toSorted(([one], [other]) => one - other).map(([lost, same]) => ({ lost, same })));
      }
    })();
    return () => void (left = true);
  }, [lives, night]);
  return others;
}

/** `transferred leadership to n2, n4 or n5; restarted n1` */
const inWords = (same: readonly IncidentDecision[]): string =>
  [...new Set(same.map(actionOf))]
    .map((deed) => describeDecisions(...same.filter((decision) => actionOf(decision) === deed)))
    .join('; ');
