import { roleNames, roles, type IncidentRole } from '../../systems/incident/incident.ts';
import { clockAt, roleDescriptions } from '../../systems/incident/views.ts';
import { hashOf, maxDecisions, type DrillPosition } from '../../features/incident-night/url-state.ts';
import { Decide, Decided, TakeBack } from './Decide.tsx';
import type { Shown } from './shown.ts';
import styles from './IncidentNight.module.css';
import { Seen } from './Seen.tsx';

/** One role, or several if the team is small. */
export function Phone({ place, life }: Shown) {
  const { night, decided, seat } = place;
  const taken = seat as readonly IncidentRole[];
  return (
    <div className={styles.phone}>
      <p className={styles.over}>
        {night.title}, {clockAt(night, life.seconds.length)}
      </p>
      <p className={styles.state}>
        Sync code, which should match the shared screen: <strong>{life.state}</strong>
      </p>
      {taken.map((role, nth) => (
        <section key={role}>
          {nth === 0 ? <h1 tabIndex={-1}>{roleNames[role]}</h1> : <h2>{roleNames[role]}</h2>}
          <p className={styles.soft}>{roleDescriptions[role]} Describe what you see, but don’t show your screen.</p>
          <Seen {...{ role, night, decided }} seconds={life.seconds} />
        </section>
      ))}
      {decided.length < maxDecisions ? (
        <Decide place={place} question="What did the incident commander decide?" />
      ) : (
        <p className={styles.lead}>The drill is over. Look at the shared screen.</p>
      )}
      <Decided place={place} />
      {decided.length > 0 && (
        <p className={styles.soft}>
          If the sync codes differ, compare your decisions with those on the shared screen, and undo any that
          don’t match.
        </p>
      )}
      <TakeBack place={place} />
      <p className={styles.soft}>
        If your team is small, take another role too:{' '}
        {roles
          .filter((role) => !taken.includes(role))
          .map((role, nth) => (
            <span key={role}>
              {nth > 0 && ', '}
              <a href={hashOf({ ...place, seat: [...taken, role] })}>{roleNames[role]}</a>
            </span>
          ))}
      </p>
    </div>
  );
}

export const Roles = ({ place }: { readonly place: DrillPosition }) => (
  <div className={styles.phone}>
    <h1 tabIndex={-1}>Choose a role</h1>
    <p className={styles.lead}>Pick one that nobody else has taken.</p>
    <ol className={styles.nights}>
      {roles.map((role) => (
        <li key={role}>
          <a href={hashOf({ ...place, seat: [role] })}>
            <b>{roleNames[role]}</b>
            <span>{roleDescriptions[role]}</span>
          </a>
        </li>
      ))}
    </ol>
  </div>
);
