import { useState } from 'react';
import {
  incidentActions,
  needsTargetServer,
  servers,
  describeDecisions,
  type IncidentDecision,
  type IncidentAction,
} from '../../systems/incident/incident.ts';
import { maxDrillDecisions, type DrillUrlState } from '../../features/incident-night/url-state.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { navigateToDrillPosition } from './drillContext.ts';
import styles from './IncidentNight.module.css';

/**
 * The decision buttons, used by the incident commander and by everyone who enters the same decision on their
 * own device.
 */
export function DecisionButtons({
  position,
  question,
}: {
  readonly position: DrillUrlState;
  readonly question: string;
}) {
  const [open, setOpen] = useState<IncidentAction>();
  const decide = (decision: IncidentDecision) =>
    navigateToDrillPosition({ ...position, decided: [...position.decided, decision] });
  return (
    <section className={styles.decide} aria-label={question}>
      <h2>{question}</h2>
      <ul>
        {(Object.keys(incidentActions) as IncidentAction[]).map((action) =>
          needsTargetServer(action) ? (
            <li key={action}>
              <Button
                aria-expanded={open === action}
                onClick={() => setOpen(open === action ? undefined : action)}
              >
                {incidentActions[action].name} …
              </Button>
              {open === action && (
                <ButtonRow role="group" aria-label={incidentActions[action].name}>
                  {servers.map((server) => (
                    <Button key={server} look="primary" onClick={() => decide(`${action} ${server}`)}>
                      {server}
                    </Button>
                  ))}
                </ButtonRow>
              )}
            </li>
          ) : (
            <li key={action}>
              <Button onClick={() => decide(action)}>{incidentActions[action].name}</Button>
            </li>
          ),
        )}
      </ul>
    </section>
  );
}

export const UndoDecisionButton = ({ position }: { readonly position: DrillUrlState }) =>
  position.decided.length > 0 && (
    <Button onClick={() => navigateToDrillPosition({ ...position, decided: position.decided.slice(0, -1) })}>
      Undo “{describeDecisions(position.decided.at(-1)!)}”
    </Button>
  );

/** The decisions so far, for comparing devices whose sync codes differ. */
export function DecisionList({ position: { decided } }: { readonly position: DrillUrlState }) {
  const last = decided.findLastIndex((decision) => decision !== 'wait');
  const skippedToEnd = decided.length === maxDrillDecisions && last < maxDrillDecisions - 2;
  return (
    decided.length > 0 && (
      <ol className={styles.decided} aria-label="Your decisions">
        {(skippedToEnd ? decided.slice(0, last + 1) : decided).map((decision, index) => (
          <li key={index}>{describeDecisions(decision)}</li>
        ))}
        {skippedToEnd && <li>waited until the end of the drill</li>}
      </ol>
    )
  );
}
