import type { IncidentSample } from '../../systems/incident/sample.ts';
import type { IncidentDecision, Incident, IncidentRole } from '../../systems/incident/incident.ts';
import { dashboardOf } from '../../systems/incident/views.ts';
import styles from './IncidentNight.module.css';

interface SeenProps {
  readonly role: IncidentRole;
  readonly night: Incident;
  readonly seconds: readonly IncidentSample[];
  readonly decided: readonly IncidentDecision[];
}

/** What one role sees of the cluster. */
export function Seen({ role, night, seconds, decided }: SeenProps) {
  const { facts, columns, rows, note } = dashboardOf(role, night, seconds, decided);
  return (
    <div className={styles.seen}>
      {facts.map(([value, about]) => (
        <p key={value}>
          <strong>{value}</strong> {about}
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
                {cells.map(({ words, isOdd }, nth) => (
                  <td key={columns[nth]} data-odd={isOdd}>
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
