import type { ClockFaults, DiskFaults, Faults, LinkFaults } from '../faults.ts';
import type { Intervention, Storm } from '../intervention.ts';
import type { Latency } from '../latency.ts';
import { nearest } from '../../lib/text/did-you-mean.ts';
import type { NodeId } from '../program.ts';
import { isSpan, isTime } from '../time.ts';

/** What is wrong with an input, as a sentence. Undefined if nothing is wrong. */
type Flaw = string | undefined;

const first = (...flaws: readonly Flaw[]): Flaw => flaws.find((flaw) => flaw !== undefined);

export const validateSeed = (seed: number): Flaw =>
  Number.isSafeInteger(seed) ? undefined : `A seed must be a whole number, but received ${seed}.`;

export function validateNames(nodes: readonly NodeId[]): Flaw {
  if (nodes.length === 0) return 'A simulation needs at least one node.';
  return first(...nodes.map(flawOfName));
}

export const flawOfName = (name: NodeId): Flaw =>
  /^[A-Za-z]\w*(-\w+)*$/.test(name)
    ? undefined
    : `“${name}” is not a valid name. A name starts with a letter and contains only letters, digits, _ and -.`;

export const validateFaults = ({ network, disk, clocks }: Faults, nodes: readonly NodeId[]): Flaw =>
  first(
    flawOfLinkFaults(network),
    flawOfDiskFaults(disk),
    ...Object.entries(clocks).flatMap(([node, clock]) => [flawOfNode(node, nodes), flawOfClockFaults(clock)]),
  );

export function validateIntervention(what: Intervention, nodes: readonly NodeId[]): Flaw {
  switch (what.kind) {
    case 'cut':
    case 'heal':
      return flawOfLink(what);
    case 'partition':
      return flawOfGroups(what.groups);
    case 'heal-all':
      return undefined;
    case 'crash':
    case 'stop':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'fire':
      return flawOfNode(what.node, nodes);
    case 'request':
      return nodes.includes(what.client)
        ? `${what.client} is a node, and only clients send requests. Give the client another name.`
        : first(flawOfName(what.client), flawOfNode(what.to, nodes));
    case 'network':
      return first(what.link && flawOfLink(what.link), flawOfLinkFaults(what.faults));
    case 'disk':
      return first(
        what.node === undefined ? undefined : flawOfNode(what.node, nodes),
        flawOfDiskFaults(what.faults),
      );
    case 'clock':
      return first(flawOfNode(what.node, nodes), flawOfClockFaults(what.faults));
    case 'lose':
      return first(flawOfLink(what), flawOfNth(what.nth));
    case 'duplicate':
      return first(
        flawOfLink(what),
        flawOfNth(what.nth),
        flawOfTime('The delay of a duplicate must be', what.after),
      );
    case 'delay':
      return first(
        flawOfLink(what),
        flawOfNth(what.nth),
        flawOfTime('The delay of a message must be', what.by),
      );
    case 'storm':
      return flawOfStorm(what);
    default:
      return unknownKind((what satisfies never as { kind?: unknown }).kind);
  }
}

/** The flaw of a client’s command in words, if `readCommand` cannot read it. */
export function flawOfWords(what: Intervention, readCommand?: (words: string) => unknown): Flaw {
  if (what.kind !== 'request' || typeof what.command !== 'string' || !readCommand) return undefined;
  try {
    readCommand(what.command);
    return undefined;
  } catch (error) {
    return `“${what.command}” is not a command. ${error instanceof Error ? error.message : String(error)}`;
  }
}

/** Checks only that both ends are valid names, because a link may lead to a client that has not sent anything yet. */
const flawOfLink = ({ from, to }: { readonly from: NodeId; readonly to: NodeId }): Flaw =>
  first(
    flawOfName(from),
    flawOfName(to),
    from === to ? `There is no link from ${from} to itself. Name two different nodes.` : undefined,
  );

function flawOfGroups(groups: readonly (readonly NodeId[])[]): Flaw {
  if (groups.length < 2 || groups.some((group) => group.length === 0))
    return 'A partition needs at least two non-empty groups.';
  const names = groups.flat();
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  return first(
    ...names.map(flawOfName),
    twice && `${twice} is in two groups of the partition. Delete it from one.`,
  );
}

function flawOfNode(node: NodeId, nodes: readonly NodeId[]): Flaw {
  if (nodes.includes(node)) return undefined;
  return `There is no node ${node}. The nodes are ${nodes.join(', ')}.`;
}

const flawOfNth = (nth: number): Flaw =>
  Number.isSafeInteger(nth) && nth >= 1
    ? undefined
    : `Messages on a link are numbered from 1, so there is no message ${nth}.`;

const flawOfTime = (what: string, time: unknown): Flaw =>
  isTime(time)
    ? undefined
    : `${what} a non-negative whole number of milliseconds, but received ${String(time)}.`;

function flawOfStorm({ of, every, lasting, until }: Storm): Flaw {
  if (!['crashes', 'pauses', 'cuts', 'partitions'].includes(of))
    return `A recurring fault must be crashes, pauses, cuts or partitions, but received ${String(of)}.`;
  if (!isTime(every) || every === 0)
    return `The interval of a recurring fault must be at least 1 ms, but received ${every}.`;
  if (!isSpan(lasting))
    return `The duration of a recurring fault must be a range in milliseconds, but received ${String(lasting)}.`;
  return isTime(until)
    ? undefined
    : `The end time of a recurring fault must be a whole number of milliseconds, but received ${until}.`;
}

const flawOfLinkFaults = ({ latency, loss, duplication, reordering }: Partial<LinkFaults>): Flaw =>
  first(
    latency && flawOfLatency(latency),
    flawOfChance('loss', loss),
    flawOfChance('duplication', duplication),
    flawOfChance('reordering', reordering),
  );

function flawOfLatency(latency: Latency): Flaw {
  const times =
    latency.kind === 'constant'
      ? [latency.ms]
      : latency.kind === 'uniform'
        ? [latency.from, latency.to]
        : [latency.mean];
  const bad = times.find((time) => !isTime(time));
  if (bad !== undefined)
    return `A latency must be a non-negative whole number of milliseconds, but received ${bad}.`;
  return latency.kind === 'uniform' && latency.from > latency.to
    ? `A latency cannot be from ${latency.from} to ${latency.to} ms. Put the smaller number first.`
    : undefined;
}

const flawOfDiskFaults = ({ unsynced, torn, syncTakes = 0 }: Partial<DiskFaults>): Flaw =>
  first(
    unsynced === undefined || ['lost', 'kept', 'some'].includes(unsynced)
      ? undefined
      : `“unsynced writes are” must be followed by lost, kept or some, but received ${unsynced}.`,
    flawOfChance('torn', torn),
    isTime(syncTakes)
      ? undefined
      : `A sync time must be a non-negative whole number of milliseconds, but received ${String(syncTakes)}.`,
  );

const flawOfClockFaults = ({ ahead = 0, drift = 0 }: Partial<ClockFaults>): Flaw =>
  first(
    Number.isSafeInteger(ahead)
      ? undefined
      : `A clock offset must be a whole number of milliseconds, but received ${ahead}.`,
    Number.isSafeInteger(drift) && drift > -1_000_000
      ? undefined
      : `Clock drift must be a whole number of parts per million above -1000000, but received ${drift}.`,
  );

const flawOfChance = (name: string, chance: number | undefined): Flaw =>
  chance === undefined || (chance >= 0 && chance <= 1)
    ? undefined
    : `The ${name} probability must be between 0 and 1, but received ${chance}.`;

export const interventionKinds: readonly Intervention['kind'][] = [
  'cut',
  'heal',
  'partition',
  'heal-all',
  'crash',
  'stop',
  'restart',
  'pause',
  'resume',
  'fire',
  'request',
  'network',
  'disk',
  'clock',
  'lose',
  'duplicate',
  'delay',
  'storm',
];

function unknownKind(kind: unknown): string {
  const meant = nearest(String(kind), interventionKinds);
  return `Unknown action “${String(kind)}”.${meant ? ` Did you mean ${meant}?` : ''} The valid actions are ${interventionKinds.join(', ')}.`;
}
