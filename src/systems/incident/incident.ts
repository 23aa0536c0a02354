import { formatList } from '../../lib/text/format-list.ts';

/**
 * A case for the team incident drill: five servers store a bank's payments, and something fails. Each case is
 * a file in `cases/`.
 */
export interface Incident extends IncidentCause {
  /** Its file name, which appears in shared links. Neither it nor the title may reveal the cause. */
  readonly id: string;
  readonly title: string;
  /**
   * The time of day at which the team is paged, such as `4:05`. `call` is the incident commander's briefing.
   */
  readonly clock: string;
  readonly call: string;
  /** The runbook's notes: scheduled maintenance and recent events. */
  readonly planned: string;
  /** The root cause, revealed at the end. */
  readonly truth: string;
  /** What each role could observe. */
  readonly signs: readonly RoleObservation[];
  /** Discussion questions about the team's own system. */
  readonly questions: readonly [string, string, string];
  /** The URL paths of related lessons. */
  readonly lessons: readonly string[];
}

/** The inputs of an incident's simulation. The same cause and decisions always give the same run. */
export interface IncidentCause {
  /** Scenario lines. n1 is the initial leader, and the team's first decision comes after ten seconds. */
  readonly faults: string;
  /** Scenario lines for scheduled maintenance, which are dropped if the team postpones it. */
  readonly plan?: string;
  /** The server that clients try first, before they move on to the next. The default is n1. */
  readonly firstServer?: ServerName;
  /** Whether servers use pre-vote. The default is true. */
  readonly preVote?: boolean;
}

export interface RoleObservation {
  readonly role: IncidentRole;
  /** The end of “Disks saw that …”. */
  readonly saw: string;
  /** Why this observation alone wasn't enough for a diagnosis. */
  readonly but: string;
  /**
   * A variant of the cause that looks the same to this role, but in which this incident's best decision
   * doesn't help.
   */
  readonly same: Partial<IncidentCause>;
}

export const roles = ['Customers', 'Disks', 'Cables', 'Servers', 'Runbook'] as const;
export type IncidentRole = (typeof roles)[number];

/** Display names. The values of `roles` appear in shared links, so they can't change. */
export const roleNames: Readonly<Record<IncidentRole, string>> = {
  Customers: 'Customer support',
  Disks: 'Disks',
  Cables: 'Network',
  Servers: 'Servers',
  Runbook: 'Runbook',
};

export const servers = ['n1', 'n2', 'n3', 'n4', 'n5'] as const;
export type ServerName = (typeof servers)[number];

/** The commander's actions. A decision adds the target server, if any: `lead n2`. */
export const incidentActions = {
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
export type IncidentAction = keyof typeof incidentActions;
type UntargetedAction = 'wait' | 'postpone';
export type IncidentDecision =
  | UntargetedAction
  | `${Exclude<IncidentAction, UntargetedAction>} ${ServerName}`;

export const actionOfDecision = (decision: IncidentDecision): IncidentAction =>
  decision.split(' ')[0] as IncidentAction;
export const needsTargetServer = (
  action: IncidentAction,
): action is Exclude<IncidentAction, UntargetedAction> => incidentActions[action].told.includes('…');

/** Every possible decision, in the order of the buttons. */
export const possibleDecisions: readonly IncidentDecision[] = (
  Object.keys(incidentActions) as IncidentAction[]
).flatMap((action): IncidentDecision[] =>
  needsTargetServer(action) ? servers.map((server): IncidentDecision => `${action} ${server}`) : [action],
);

/** Describes decisions that share an action, to follow “You …”: `restarted n2, n4 or n5`. */
export const describeDecisions = (...same: readonly IncidentDecision[]): string =>
  incidentActions[actionOfDecision(same[0]!)].told.replace(
    '…',
    formatList(
      same.map((decision) => decision.split(' ')[1] ?? ''),
      'or',
    ),
  );
