import { formatList } from '../../lib/text/format-list.ts';

/** Five servers store the payments of a bank, and something is wrong. A night is one file in `nights`. */
export interface Incident extends Cause {
  /** The name of its file, which is in the links that a team sends. Neither it nor the title may tell the cause. */
  readonly id: string;
  readonly title: string;
  /** When the phone rings, as `4:05`, and what the commander hears. */
  readonly clock: string;
  readonly call: string;
  /** What the runbook says about tonight, and what happened before. */
  readonly planned: string;
  /** What the team learns at the end. */
  readonly truth: string;
  /** Everybody who had a part of it. */
  readonly signs: readonly Sign[];
  /** For the team’s own system. */
  readonly questions: readonly [string, string, string];
  /** The addresses of lessons. */
  readonly lessons: readonly string[];
}

/** What makes a night: the same cause and the same decisions give the same life. */
export interface Cause {
  /** Lines of a scenario. n1 leads when it begins, and the team decides for the first time after ten seconds. */
  readonly faults: string;
  /** Lines that count only until the team puts off what is planned. */
  readonly plan?: string;
  /** The server that a customer’s page asks first. Without an answer it asks the next one. The default is n1. */
  readonly asksFirst?: ServerName;
  /** Whether a server asks if it could win before it starts a term. The default is true. */
  readonly preVote?: boolean;
}

export interface Sign {
  readonly role: Role;
  /** The end of “Disks saw that …”. */
  readonly saw: string;
  /** Why that was not enough. */
  readonly but: string;
  /** What differs in a night that looks the same to this role, and in which the best decision of this one saves nobody. */
  readonly same: Partial<Cause>;
}

export const roles = ['Customers', 'Disks', 'Cables', 'Servers', 'Runbook'] as const;
export type Role = (typeof roles)[number];

/** Display names. The values of `roles` appear in shared links, so they can't change. */
export const roleNames: Readonly<Record<Role, string>> = {
  Customers: 'Customer support',
  Disks: 'Disks',
  Cables: 'Network',
  Servers: 'Servers',
  Runbook: 'Runbook',
};

export const servers = ['n1', 'n2', 'n3', 'n4', 'n5'] as const;
export type ServerName = (typeof servers)[number];

/** What the commander can do. A decision on a server names it: `lead n2`. */
export const deeds = {
  wait: { name: 'Wait and watch', told: 'waited', does: 'Takes no action.' },
  lead: {
    name: 'Transfer leadership',
    told: 'transferred leadership to …',
    does: 'The leader hands over to the server you choose. All servers stay up.',
  },
  restart: {
    name: 'Restart a server',
    told: 'restarted …',
    does: 'The server is down for four seconds. This also starts a server that was shut down.',
  },
  stop: {
    name: 'Shut down a server',
    told: 'shut down …',
    does: 'The server stays down until you restart it.',
  },
  cables: {
    name: 'Repair a server’s network links',
    told: 'repaired the network links of …',
    does: 'After eight seconds, the links between this server and all others work again.',
  },
  ask: {
    name: 'Point clients at another server',
    told: 'pointed clients at …',
    does: 'Clients try this server first, and move on to the next after 0.6 seconds without a response.',
  },
  postpone: {
    name: 'Postpone scheduled maintenance',
    told: 'postponed scheduled maintenance',
    does: 'Cancels any scheduled work that hasn’t started yet.',
  },
} as const;
export type Deed = keyof typeof deeds;
type Alone = 'wait' | 'postpone';
export type Decision = Alone | `${Exclude<Deed, Alone>} ${ServerName}`;

export const deedOf = (decision: Decision): Deed => decision.split(' ')[0] as Deed;
export const needsServer = (deed: Deed): deed is Exclude<Deed, Alone> => deeds[deed].told.includes('…');

/** All of them, in the order of the buttons. */
export const decisions: readonly Decision[] = (Object.keys(deeds) as Deed[]).flatMap((deed): Decision[] =>
  needsServer(deed) ? servers.map((server): Decision => `${deed} ${server}`) : [deed],
);

/** The end of “You …”: `restarted n2, n4 or n5`. All decisions have the same deed. */
export const tellDecision = (...same: readonly Decision[]): string =>
  deeds[deedOf(same[0]!)].told.replace(
    '…',
    formatList(
      same.map((decision) => decision.split(' ')[1] ?? ''),
      'or',
    ),
  );
