import { nights } from '../../systems/incident/index.ts';
import { rounds } from '../../systems/incident/sample.ts';
import {
  decisions,
  roles,
  type Decision,
  type Incident,
  type Role,
} from '../../systems/incident/incident.ts';

/** Where somebody is in a night. The address of the page holds all of it, so a link is enough to come late. */
export interface Place {
  readonly night: Incident;
  readonly decided: readonly Decision[];
  /** What the person sees: the shared screen, the choice of a role, or some roles. */
  readonly seat: 'screen' | 'choice' | readonly Role[];
}

/** The number of decisions in a night. */
export const mostDecisions = rounds - 1;

/** `#every-few-seconds/stop-n5.wait/Disks+Cables` */
export const hashOf = ({ night, decided, seat }: Place): string =>
  `#${[
    night.id,
    decided.map((decision) => decision.replace(' ', '-')).join('.'),
    typeof seat === 'string' ? seat : seat.join('+'),
  ].join('/')}`;

/** @returns undefined without a hash. @throws Error with a sentence about what is wrong with the link */
export function readPlace(hash: string): Place | undefined {
  if (hash.length < 2) return undefined;
  const [id, said = '', seat = 'screen'] = hash.slice(1).split('/');
  const night = nights.find((each) => each.id === id);
  if (!night)
    throw new Error(
      'This link doesn’t match any drill. It might have been cut short, so ask the sender for the full link.',
    );
  const decided = said
    .split('.')
    .filter((word) => word !== '')
    .map(readDecision);
  if (decided.length > mostDecisions) throw damaged();
  if (seat === 'screen' || seat === 'choice') return { night, decided, seat };
  const taken = roles.filter((role) => seat.split('+').includes(role));
  if (taken.length === 0) throw damaged();
  return { night, decided, seat: taken };
}

function readDecision(word: string): Decision {
  const decision = decisions.find((each) => each.replace(' ', '-') === word);
  if (!decision) throw damaged();
  return decision;
}

const damaged = () => new Error('This link is damaged or cut short. Ask the sender for the full link.');
