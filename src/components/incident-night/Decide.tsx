import { useState } from 'react';
import {
  incidentActions,
  needsServer,
  servers,
  describeDecisions,
  type IncidentDecision,
  type IncidentAction,
} from '../../systems/incident/incident.ts';
import { maxDecisions, type DrillPosition } from '../../features/incident-night/url-state.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { go } from './shown.ts';
import styles from './IncidentNight.module.css';

/** The same buttons for the commander and for everybody who repeats the decision. */
export function Decide({ place, question }: { readonly place: DrillPosition; readonly question: string }) {
  const [open, setOpen] = useState<IncidentAction>();
  const decide = (decision: IncidentDecision) => go({ ...place, decided: [...place.decided, decision] });
  return (
    <section className={styles.decide} aria-label={question}>
      <h2>{question}</h2>
      <ul>
        {(Object.keys(incidentActions) as IncidentAction[]).map((deed) =>
          needsServer(deed) ? (
            <li key={deed}>
              <Button aria-expanded={open === deed} onClick={() => setOpen(open === deed ? undefined : deed)}>
                {incidentActions[deed].name} …
              </Button>
              {open === deed && (
                <ButtonRow role="group" aria-label={incidentActions[deed].name}>
                  {servers.map((server) => (
                    <Button key={server} look="primary" onClick={() => decide(`${deed} ${server}`)}>
                      {server}
                    </Button>
                  ))}
                </ButtonRow>
              )}
            </li>
          ) : (
            <li key={deed}>
              <Button onClick={() => decide(deed)}>{incidentActions[deed].name}</Button>
            </li>
          ),
        )}
      </ul>
    </section>
  );
}

export const TakeBack = ({ place }: { readonly place: DrillPosition }) =>
  place.decided.length > 0 && (
    <Button onClick={() => go({ ...place, decided: place.decided.slice(0, -1) })}>
      Undo “{describeDecisions(place.decided.at(-1)!)}”
    </Button>
  );

/** To compare aloud, if somebody's copy has another name. */
export function Decided({ place: { decided } }: { readonly place: DrillPosition }) {
  const last = decided.findLastIndex((decision) => decision !== 'wait');
  const isAsleep = decided.length === maxDecisions && last < maxDecisions - 2;
  return (
    decided.length > 0 && (
      <ol className={styles.decided} aria-label="Your decisions">
        {(isAsleep ? decided.slice(0, last + 1) : decided).map((decision, nth) => (
          <li key={nth}>{describeDecisions(decision)}</li>
        ))}
        {isAsleep && <li>waited until the end of the drill</li>}
      </ol>
    )
  );
}
