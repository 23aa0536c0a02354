import { roleNames, roles, type IncidentRole } from '../../systems/incident/incident.ts';
import { formatTimeOfDay, roleDescriptions } from '../../systems/incident/role-dashboards.ts';
import { drillHash, maxDrillDecisions, type DrillUrlState } from '../../features/incident-night/url-state.ts';
import { DecisionButtons, DecisionList, UndoDecisionButton } from './DecisionButtons.tsx';
import type { DrillViewProps } from './drillContext.ts';
import styles from './IncidentNight.module.css';
import { RoleDashboard } from './RoleDashboard.tsx';

/** A participant's view: the dashboard of one role, or of several in a small team. */
export function ParticipantScreen({ position, run }: DrillViewProps) {
  const { night: incident, decided, seat } = position;
  const taken = seat as readonly IncidentRole[];
  return (
    <div className={styles.phone}>
      <p className={styles.over}>
        {incident.title}, {formatTimeOfDay(incident, run.seconds.length)}
      </p>
      <p className={styles.state}>
        Sync code, which should match the shared screen: <strong>{run.state}</strong>
      </p>
      {taken.map((role, index) => (
        <section key={role}>
          {index === 0 ? <h1 tabIndex={-1}>{roleNames[role]}</h1> : <h2>{roleNames[role]}</h2>}
          <p className={styles.soft}>
            {roleDescriptions[role]} Describe what you see, but don’t show your screen.
          </p>
          <RoleDashboard {...{ role, incident, decided }} seconds={run.seconds} />
        </section>
      ))}
      {decided.length < maxDrillDecisions ? (
        <DecisionButtons position={position} question="What did the incident commander decide?" />
      ) : (
        <p className={styles.lead}>The drill is over. Look at the shared screen.</p>
      )}
      <DecisionList position={position} />
      {decided.length > 0 && (
        <p className={styles.soft}>
          If the sync codes differ, compare your decisions with those on the shared screen, and undo any that
          don’t match.
        </p>
      )}
      <UndoDecisionButton position={position} />
      <p className={styles.soft}>
        If your team is small, take another role too:{' '}
        {roles
          .filter((role) => !taken.includes(role))
          .map((role, index) => (
            <span key={role}>
              {index > 0 && ', '}
              <a href={drillHash({ ...position, seat: [...taken, role] })}>{roleNames[role]}</a>
            </span>
          ))}
      </p>
    </div>
  );
}

export const RolePicker = ({ position }: { readonly position: DrillUrlState }) => (
  <div className={styles.phone}>
    <h1 tabIndex={-1}>Choose a role</h1>
    <p className={styles.lead}>Pick one that nobody else has taken.</p>
    <ol className={styles.nights}>
      {roles.map((role) => (
        <li key={role}>
          <a href={drillHash({ ...position, seat: [role] })}>
            <b>{roleNames[role]}</b>
            <span>{roleDescriptions[role]}</span>
          </a>
        </li>
      ))}
    </ol>
  </div>
);
