import { useState } from 'react';
import {
  deeds,
  needsServer,
  servers,
  tellDecision,
  type Decision,
  type Deed,
} from '../../systems/incident/incident.ts';
import { mostDecisions, type Place } from '../../features/incident-night/url-state.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { go } from './shown.ts';
import styles from './IncidentNight.module.css';

/** The same buttons for the commander and for everybody who repeats the decision. */
export function Decide({ place, question }: { readonly place: Place; readonly question: string }) {
  const [open, setOpen] = useState<Deed>();
  const decide = (decision: Decision) => go({ ...place, decided: [...place.decided, decision] });
  return (
    <section className={styles.decide} aria-label={question}>
      <h2>{question}</h2>
      <ul>
        {(Object.keys(deeds) as Deed[]).map((deed) =>
          needsServer(deed) ? (
            <li key={deed}>
              <Button aria-expanded={open === deed} onClick={() => setOpen(open === deed ? undefined : deed)}>
                {deeds[deed].name} …
              </Button>
              {open === deed && (
                <ButtonRow role="group" aria-label={deeds[deed].name}>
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
              <Button onClick={() => decide(deed)}>{deeds[deed].name}</Button>
            </li>
          ),
        )}
      </ul>
    </section>
  );
}

export const TakeBack = ({ place }: { readonly place: Place }) =>
  place.decided.length > 0 && (
    <Button onClick={() => go({ ...place, decided: place.decided.slice(0, -1) })}>
      Undo “{tellDecision(place.decided.at(-1)!)}”
    </Button>
  );

/** To compare aloud, if somebody's copy has another name. */
export function Decided({ place: { decided } }: { readonly place: Place }) {
  const last = decided.findLastIndex((decision) => decision !== 'wait');
  const isAsleep = decided.length === mostDecisions && last < mostDecisions - 2;
  return (
    decided.length > 0 && (
      <ol className={styles.decided} aria-label="Your decisions">
        {(isAsleep ? decided.slice(0, last + 1) : decided).map((decision, nth) => (
          <li key={nth}>{tellDecision(decision)}</li>
        ))}
        {isAsleep && <li>waited until the end of the drill</li>}
      </ol>
    )
  );
}
