import type { IncidentSample } from '../../systems/incident/incident-sample.ts';
import type { IncidentDecision, Incident, IncidentRole } from '../../systems/incident/incident.ts';
import { buildRoleDashboard } from '../../systems/incident/role-dashboards.ts';
import styles from './IncidentNight.module.css';

interface RoleDashboardProps {
  readonly role: IncidentRole;
  readonly incident: Incident;
  readonly seconds: readonly IncidentSample[];
  readonly decided: readonly IncidentDecision[];
}

/** The part of the cluster's state that one role can see. */
export function RoleDashboard({ role, incident, seconds, decided }: RoleDashboardProps) {
  const { facts, columns, rows, note } = buildRoleDashboard(role, incident, seconds, decided);
  return (
    <div className={styles.seen}>
      {facts.map(([value, label]) => (
        <p key={value}>
          <strong>{value}</strong> {label}
        </p>
      ))}
      {rows.length > 0 && (
        <table>
          <thead>
            <tr>
              <td />
              {columns.map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(([name, ...cells]) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                {cells.map(({ words, isOdd }, index) => (
                  <td key={columns[index]} data-odd={isOdd}>
                    {words}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {note && <p className={styles.soft}>{note}</p>}
    </div>
  );
}
