import { incidents } from '../../systems/incident/index.ts';
import { roundCount } from '../../systems/incident/incident-sample.ts';
import {
  possibleDecisions,
  roles,
  type IncidentDecision,
  type Incident,
  type IncidentRole,
} from '../../systems/incident/incident.ts';

/** A participant's position in an incident drill. It's all in the URL, so a link is enough to join late. */
export interface DrillUrlState {
  readonly night: Incident;
  readonly decided: readonly IncidentDecision[];
  /** What the participant sees: the shared screen, the role picker, or some roles. */
  readonly seat: 'screen' | 'choice' | readonly IncidentRole[];
}

/** The number of decisions in a drill. */
export const maxDrillDecisions = roundCount - 1;

/** `#every-few-seconds/stop-n5.wait/Disks+Cables` */
export const drillHash = ({ night: incident, decided, seat }: DrillUrlState): string =>
  `#${[
    incident.id,
    decided.map((decision) => decision.replace(' ', '-')).join('.'),
    typeof seat === 'string' ? seat : seat.join('+'),
  ].join('/')}`;

/**
 * Parses a URL hash.
 *
 * @returns undefined if there is no hash
 * @throws Error with a message for the learner if the link is invalid
 */
export function readDrillHash(hash: string): DrillUrlState | undefined {
  if (hash.length < 2) return undefined;
  const [id, decisionList = '', seat = 'screen'] = hash.slice(1).split('/');
  const incident = incidents.find((each) => each.id === id);
  if (!incident)
    throw new Error(
      'This link doesn’t match any drill. It might have been cut short, so ask the sender for the full link.',
    );
  const decided = decisionList
    .split('.')
    .filter((word) => word !== '')
    .map(readDecision);
  if (decided.length > maxDrillDecisions) throw damaged();
  if (seat === 'screen' || seat === 'choice') return { night: incident, decided, seat };
  const taken = roles.filter((role) => seat.split('+').includes(role));
  if (taken.length === 0) throw damaged();
  return { night: incident, decided, seat: taken };
}

function readDecision(word: string): IncidentDecision {
  const decision = possibleDecisions.find((each) => each.replace(' ', '-') === word);
  if (!decision) throw damaged();
  return decision;
}

const damaged = () => new Error('This link is damaged or cut short. Ask the sender for the full link.');
