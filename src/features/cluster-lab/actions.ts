import type { Intervention, NodeId } from '../../sim/index.ts';

/** Something that a reader can do to a simulated cluster with one click or key. */
export interface Action {
  readonly label: string;
  readonly key: string;
  /** How it differs from the others, for actions that are easily confused. */
  readonly means?: string;
  /** One intervention, or several of the same kind. */
  readonly does: readonly Intervention[];
}

/**
 * The name of the client or administrator for the reader’s next request. A client sends one request at a time (§8), so
 * a client that waits for an answer is skipped.
 */
export function freeClient(of: 'c' | 'admin', waiting: readonly NodeId[]): NodeId {
  for (let number = 1; ; number++) {
    const name = of === 'admin' && number === 1 ? of : `${of}${number}`;
    if (!waiting.includes(name)) return name;
  }
}

/** How long a message is delayed, in milliseconds. A duplicate arrives after half that time. */
export const delay = 60;

/** The name of the election timer, which may be different in a learner’s server. */
export const electionTimer = (timers: readonly string[]): string =>
  timers.find((timer) => /elect/i.test(timer)) ?? 'election';

/** A chosen server, with everything that decides which actions are possible. */
export interface Chosen {
  readonly node: NodeId;
  readonly nodes: readonly NodeId[];
  readonly status: 'up' | 'paused' | 'down';
  /** No message can pass between it and any other server. */
  readonly isCutOff: boolean;
  /** Null if the members are unknown. */
  readonly isMember: boolean | null;
  readonly leader: NodeId | null;
  readonly administrator: NodeId;
  /** The name of its election timer. */
  readonly timer: string;
}

/** Actions on the machine of a server, and on its connection to the network. */
export function machineActions({ node, nodes, status, isCutOff, timer }: Chosen): Action[] {
  const others = nodes.filter((other) => other !== node);
  const cut: Action = isCutOff
    ? {
        label: 'Reconnect',
        key: 'x',
        means: 'Restores all of its links.',
        does: others.map((other) => ({ kind: 'heal', from: node, to: other, ways: 'both' })),
      }
    : {
        label: 'Isolate',
        key: 'x',
        means: 'It keeps running, but is partitioned from all other servers.',
        does: [{ kind: 'partition', groups: [[node], others] }],
      };
  if (status === 'down')
    return [
      {
        label: 'Restart',
        key: 'r',
        means: 'It recovers its state from disk.',
        does: [{ kind: 'restart', node }],
      },
      cut,
    ];
  return [
    {
      label: 'Crash',
      key: 'c',
      means: 'It loses its memory and any unsynced writes.',
      does: [{ kind: 'crash', node }],
    },
    {
      label: 'Shut down',
      key: 's',
      means: 'It syncs its writes to disk, and then stops.',
      does: [{ kind: 'stop', node }],
    },
    status === 'paused'
      ? {
          label: 'Resume',
          key: 'z',
          means: 'It continues where it stopped and processes queued messages.',
          does: [{ kind: 'resume', node }],
        }
      : {
          label: 'Pause',
          key: 'z',
          means: 'It freezes and keeps its memory, as in a long GC pause.',
          does: [{ kind: 'pause', node }],
        },
    {
      label: 'Time out',
      key: 't',
      means: 'Its election timer fires now.',
      does: [{ kind: 'fire', node, timer }],
    },
    cut,
  ];
}

/** An administrator’s requests to a server, or to the cluster about that server. */
export function serverActions({ node, status, isMember, leader, administrator }: Chosen): Action[] {
  const ask = (command: string, to = leader ?? node) => asks(administrator, command, to);
  return [
    ...(status === 'up' ? [{ label: 'Snapshot', key: 'k', does: [ask('snapshot', node)] }] : []),
    isMember === false
      ? { label: 'Add to the cluster', key: 'a', does: [ask(`add ${node}`)] }
      : { label: 'Remove from the cluster', key: 'a', does: [ask(`remove ${node}`)] },
    ...(leader !== null && leader !== node && isMember !== false
      ? [{ label: 'Transfer leadership', key: 'f', does: [ask(`transfer to ${node}`)] }]
      : []),
  ];
}

/** A client's request, in words that the system reads. */
export const asks = (client: NodeId, command: string, to: NodeId): Intervention => ({
  kind: 'request',
  client,
  to,
  command,
});

interface OnItsWay {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly nth: number;
}

export const messageActions = ({ from, to, nth }: OnItsWay): Action[] => [
  { label: 'Drop', key: 'l', does: [{ kind: 'lose', from, to, nth }] },
  { label: `Delay by ${delay} ms`, key: 'd', does: [{ kind: 'delay', from, to, nth, by: delay }] },
  { label: 'Duplicate', key: 'u', does: [{ kind: 'duplicate', from, to, nth, after: delay / 2 }] },
];

/** Cuts one direction of a link, or heals it if it is cut. */
export const toggleLink = (from: NodeId, to: NodeId, isCut: boolean): Intervention => ({
  kind: isCut ? 'heal' : 'cut',
  from,
  to,
  ways: 'one',
});
