import type { ClockFaults, DiskFaults, Faults, LinkFaults } from '../faults.ts';
import type { Intervention, RandomFaults } from '../intervention.ts';
import type { Latency } from '../latency.ts';
import { closestMatch } from '../../lib/text/did-you-mean.ts';
import type { NodeId } from '../program.ts';
import { isDuration, isTime } from '../time.ts';

/** An error message, or undefined if the input is valid. */
type ValidationError = string | undefined;

const firstError = (...errors: readonly ValidationError[]): ValidationError =>
  errors.find((error) => error !== undefined);

export const validateSeed = (seed: number): ValidationError =>
  Number.isSafeInteger(seed) ? undefined : `A seed must be a whole number, but received ${seed}.`;

export function validateNodeNames(nodes: readonly NodeId[]): ValidationError {
  if (nodes.length === 0) return 'A simulation needs at least one node.';
  return firstError(...nodes.map(validateParticipantName));
}

export const validateParticipantName = (name: NodeId): ValidationError =>
  /^[A-Za-z]\w*(-\w+)*$/.test(name)
    ? undefined
    : `“${name}” is not a valid name. A name starts with a letter and contains only letters, digits, _ and -.`;

export const validateFaults = ({ network, disk }: Faults): ValidationError =>
  firstError(validateLinkFaults(network), validateDiskFaults(disk));

export function validateIntervention(intervention: Intervention, nodes: readonly NodeId[]): ValidationError {
  switch (intervention.kind) {
    case 'cut':
    case 'heal':
      return validateLink(intervention);
    case 'partition':
      return validateGroups(intervention.groups);
    case 'heal-all':
      return undefined;
    case 'crash':
    case 'stop':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'fire':
      return validateNode(intervention.node, nodes);
    case 'request':
      return nodes.includes(intervention.client)
        ? `${intervention.client} is a node, and only clients send requests. Give the client another name.`
        : firstError(validateParticipantName(intervention.client), validateNode(intervention.to, nodes));
    case 'network':
      return firstError(
        intervention.link && validateLink(intervention.link),
        validateLinkFaults(intervention.faults),
      );
    case 'disk':
      return firstError(
        intervention.node === undefined ? undefined : validateNode(intervention.node, nodes),
        validateDiskFaults(intervention.faults),
      );
    case 'clock':
      return firstError(validateNode(intervention.node, nodes), validateClockFaults(intervention.faults));
    case 'lose':
      return firstError(validateLink(intervention), validateMessageNumber(intervention.nth));
    case 'duplicate':
      return firstError(
        validateLink(intervention),
        validateMessageNumber(intervention.nth),
        validateTime('The delay of a duplicate must be', intervention.after),
      );
    case 'delay':
      return firstError(
        validateLink(intervention),
        validateMessageNumber(intervention.nth),
        validateTime('The delay of a message must be', intervention.by),
      );
    case 'random-faults':
      return validateRandomFaults(intervention);
    default:
      return unknownKind((intervention satisfies never as { kind?: unknown }).kind);
  }
}

/** Validates a client command that's given as text, by parsing it with `readCommand`. */
export function validateCommandText(
  intervention: Intervention,
  readCommand?: (text: string) => unknown,
): ValidationError {
  if (intervention.kind !== 'request' || typeof intervention.command !== 'string' || !readCommand)
    return undefined;
  try {
    readCommand(intervention.command);
    return undefined;
  } catch (error) {
    return `“${intervention.command}” is not a command. ${error instanceof Error ? error.message : String(error)}`;
  }
}

/** Checks only that both ends are valid names, because a link may lead to a client that has not sent anything yet. */
const validateLink = ({ from, to }: { readonly from: NodeId; readonly to: NodeId }): ValidationError =>
  firstError(
    validateParticipantName(from),
    validateParticipantName(to),
    from === to ? `There is no link from ${from} to itself. Name two different nodes.` : undefined,
  );

function validateGroups(groups: readonly (readonly NodeId[])[]): ValidationError {
  if (groups.length < 2 || groups.some((group) => group.length === 0))
    return 'A partition needs at least two non-empty groups.';
  const names = groups.flat();
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  return firstError(
    ...names.map(validateParticipantName),
    duplicate && `${duplicate} is in two groups of the partition. Delete it from one.`,
  );
}

function validateNode(node: NodeId, nodes: readonly NodeId[]): ValidationError {
  if (nodes.includes(node)) return undefined;
  return `There is no node ${node}. The nodes are ${nodes.join(', ')}.`;
}

const validateMessageNumber = (nth: number): ValidationError =>
  Number.isSafeInteger(nth) && nth >= 1
    ? undefined
    : `Messages on a link are numbered from 1, so there is no message ${nth}.`;

const validateTime = (prefix: string, time: unknown): ValidationError =>
  isTime(time)
    ? undefined
    : `${prefix} a non-negative whole number of milliseconds, but received ${String(time)}.`;

function validateRandomFaults({ of, every, duration, until }: RandomFaults): ValidationError {
  if (!['crashes', 'pauses', 'cuts', 'partitions'].includes(of))
    return `A recurring fault must be crashes, pauses, cuts or partitions, but received ${String(of)}.`;
  if (!isTime(every) || every === 0)
    return `The interval of a recurring fault must be at least 1 ms, but received ${every}.`;
  if (!isDuration(duration))
    return `The duration of a recurring fault must be a range in milliseconds, but received ${String(duration)}.`;
  return isTime(until)
    ? undefined
    : `The end time of a recurring fault must be a whole number of milliseconds, but received ${until}.`;
}

const validateLinkFaults = ({
  latency,
  loss,
  duplication,
  reordering,
}: Partial<LinkFaults>): ValidationError =>
  firstError(
    latency && validateLatency(latency),
    validateProbability('loss', loss),
    validateProbability('duplication', duplication),
    validateProbability('reordering', reordering),
  );

function validateLatency(latency: Latency): ValidationError {
  const times =
    latency.kind === 'constant'
      ? [latency.ms]
      : latency.kind === 'uniform'
        ? [latency.from, latency.to]
        : [latency.mean];
  const invalid = times.find((time) => !isTime(time));
  if (invalid !== undefined)
    return `A latency must be a non-negative whole number of milliseconds, but received ${invalid}.`;
  return latency.kind === 'uniform' && latency.from > latency.to
    ? `A latency cannot be from ${latency.from} to ${latency.to} ms. Put the smaller number first.`
    : undefined;
}

const validateDiskFaults = ({ unsynced, torn, syncLatency = 0 }: Partial<DiskFaults>): ValidationError =>
  firstError(
    unsynced === undefined || ['lost', 'kept', 'some'].includes(unsynced)
      ? undefined
      : `“unsynced writes are” must be followed by lost, kept or some, but received ${unsynced}.`,
    validateProbability('torn', torn),
    isTime(syncLatency)
      ? undefined
      : `A sync time must be a non-negative whole number of milliseconds, but received ${String(syncLatency)}.`,
  );

const validateClockFaults = ({ offset = 0, drift = 0 }: Partial<ClockFaults>): ValidationError =>
  firstError(
    Number.isSafeInteger(offset)
      ? undefined
      : `A clock offset must be a whole number of milliseconds, but received ${offset}.`,
    Number.isSafeInteger(drift) && drift > -1_000_000
      ? undefined
      : `Clock drift must be a whole number of parts per million above -1000000, but received ${drift}.`,
  );

const validateProbability = (name: string, chance: number | undefined): ValidationError =>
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
  'random-faults',
];

function unknownKind(kind: unknown): string {
  const suggestion = closestMatch(String(kind), interventionKinds);
  return `Unknown action “${String(kind)}”.${suggestion ? ` Did you mean ${suggestion}?` : ''} The valid actions are ${interventionKinds.join(', ')}.`;
}
