import type { MessageFlight } from '../../figures/cluster-state.ts';
import type { Intervention, NodeId } from '../../sim/index.ts';

/** An action on the simulated cluster that takes one click or key. */
export interface LabAction {
  readonly label: string;
  readonly key: string;
  /** What the action implies, if it's easily confused. It follows the report of the action, so it mustn't repeat it. */
  readonly description?: string;
  /** By default, the description. */
  readonly tooltip?: string;
  /** One intervention, or several of the same kind. */
  readonly interventions: readonly Intervention[];
}

/**
 * A client or administrator name for the next request. A client has at most one request outstanding (Raft
 * paper, §8), so those in `waiting` are skipped.
 */
export function nextIdleClientName(prefix: 'c' | 'admin', waiting: readonly NodeId[]): NodeId {
  for (let number = 1; ; number++) {
    const name = prefix === 'admin' && number === 1 ? prefix : `${prefix}${number}`;
    if (!waiting.includes(name)) return name;
  }
}

/** How long a message is delayed by default, in milliseconds. A duplicate arrives after half that time. */
export const injectedDelayMs = 60;

/** Finds the election timer by name, because a learner's server can name it differently. */
export const findElectionTimerName = (timers: readonly string[]): string =>
  timers.find((timer) => /elect/i.test(timer)) ?? 'election';

/** The selected server, with the state that determines which actions are available. */
export interface SelectedServer {
  readonly node: NodeId;
  readonly nodes: readonly NodeId[];
  readonly status: 'up' | 'paused' | 'down';
  /** Whether it's partitioned from all other servers. */
  readonly isCutOff: boolean;
  /** Null if the members are unknown. */
  readonly isMember: boolean | null;
  readonly leader: NodeId | null;
  readonly administrator: NodeId;
  /** The name of its election timer. */
  readonly timer: string;
}

/** Faults that affect a server's machine or its network links. */
export function serverFaultActions({ node, nodes, status, isCutOff, timer }: SelectedServer): LabAction[] {
  const others = nodes.filter((other) => other !== node);
  const cut: LabAction = isCutOff
    ? {
        label: 'Reconnect',
        key: 'x',
        tooltip: 'Restores all of its links.',
        interventions: others.map((other) => ({ kind: 'heal', from: node, to: other, directions: 'both' })),
      }
    : {
        label: 'Isolate',
        key: 'x',
        description: 'It keeps running.',
        tooltip: 'It keeps running, but is partitioned from all other servers.',
        interventions: [{ kind: 'partition', groups: [[node], others] }],
      };
  if (status === 'down')
    return [
      {
        label: 'Restart',
        key: 'r',
        description: 'It recovers its state from disk.',
        interventions: [{ kind: 'restart', node }],
      },
      cut,
    ];
  return [
    {
      label: 'Crash',
      key: 'c',
      description: 'It loses its memory and any unsynced writes.',
      interventions: [{ kind: 'crash', node }],
    },
    {
      label: 'Shut down',
      key: 's',
      description: 'It syncs its writes to disk, and then stops.',
      interventions: [{ kind: 'stop', node }],
    },
    status === 'paused'
      ? {
          label: 'Resume server',
          key: 'z',
          description: 'It continues where it stopped and processes queued messages.',
          interventions: [{ kind: 'resume', node }],
        }
      : {
          label: 'Pause server',
          key: 'z',
          description: 'It freezes and keeps its memory, as in a long GC pause.',
          interventions: [{ kind: 'pause', node }],
        },
    {
      label: 'Time out',
      key: 't',
      tooltip: 'Its election timer fires now.',
      interventions: [{ kind: 'fire', node, timer }],
    },
    cut,
  ];
}

/** Administrative requests about a server: snapshots, membership changes and leadership transfer. */
export function serverAdminActions({
  node,
  status,
  isMember,
  leader,
  administrator,
}: SelectedServer): LabAction[] {
  const request = (command: string, to = leader ?? node) =>
    clientRequestIntervention(administrator, command, to);
  return [
    ...(status === 'up' ? [{ label: 'Snapshot', key: 'k', interventions: [request('snapshot', node)] }] : []),
    isMember === false
      ? { label: 'Add to the cluster', key: 'a', interventions: [request(`add ${node}`)] }
      : { label: 'Remove from the cluster', key: 'a', interventions: [request(`remove ${node}`)] },
    ...(leader !== null && leader !== node && isMember !== false
      ? [{ label: 'Transfer leadership', key: 'f', interventions: [request(`transfer to ${node}`)] }]
      : []),
  ];
}

/** A client request. `command` is in the system's text syntax, such as `set x 1`. */
export const clientRequestIntervention = (client: NodeId, command: string, to: NodeId): Intervention => ({
  kind: 'request',
  client,
  to,
  command,
});

export const messageFaultActions = (
  { from, to, nth }: Pick<MessageFlight, 'from' | 'to' | 'nth'>,
  delayMs = injectedDelayMs,
): LabAction[] => [
  {
    label: 'Drop',
    key: 'l',
    tooltip: 'It never arrives.',
    interventions: [{ kind: 'lose', from, to, nth }],
  },
  {
    label: 'Duplicate',
    key: 'u',
    tooltip: `A copy arrives ${injectedDelayMs / 2} ms after it.`,
    interventions: [{ kind: 'duplicate', from, to, nth, after: injectedDelayMs / 2 }],
  },
  {
    label: 'Delay',
    key: 'd',
    tooltip: `It arrives ${delayMs} ms later.`,
    interventions: [{ kind: 'delay', from, to, nth, by: delayMs }],
  },
];

/** Cuts one direction of a link, or heals it if it is cut. */
export const linkToggleIntervention = (from: NodeId, to: NodeId, isCut: boolean): Intervention => ({
  kind: isCut ? 'heal' : 'cut',
  from,
  to,
  directions: 'one',
});
