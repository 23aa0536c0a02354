import type { Time } from '../../sim/index.ts';
import type { NodeStep, RowKind, SequenceArrow } from './types.ts';
import { deepEqual } from '../../lib/data/deep-equal.ts';

/** The least that can have a row: a step, the end of an arrow, or both. */
export interface Occurrence {
  readonly kind: RowKind;
  /** The index of its event in the trace. */
  readonly index: number;
  readonly at: Time;
  readonly label: string;
  readonly step?: NodeStep | undefined;
  readonly arrow?: SequenceArrow;
  readonly sentAt?: Time | undefined;
  /** Whether it's the arrival of a delayed or duplicated message. */
  readonly isLate?: boolean;
  /** It's drawn only if it can share a row with another one, as the last of several equal replies can. */
  readonly isOptional?: boolean;
}

export type Group = [Occurrence, ...Occurrence[]];

/** The messages of one row arrive within this many milliseconds. */
const maxRowDurationMs = 30;

/**
 * Groups occurrences, given in the order of the trace, into rows. An occurrence joins an earlier row only if that
 * changes neither the order of times nor the order of events on any lifeline.
 */
export function groupIntoRows(occurrences: readonly Occurrence[]): readonly Group[] {
  const groups: Group[] = [];
  const earlyEnds = new Map<string, Occurrence[]>();
  const firstArrivals = new Map<string, Occurrence>();
  for (const each of occurrences.toReversed())
    if (each.arrow?.end === 'arrived' && !each.isOptional && !each.isLate)
      firstArrivals.set(broadcastKey(each), each);

  for (const occurrence of occurrences) {
    const key = occurrence.arrow ? broadcastKey(occurrence) : '';
    // A lost or delayed message has no effect, so it can wait for the row of the rest of its broadcast.
    if (!occurrence.step && (firstArrivals.get(key)?.index ?? -1) > occurrence.index) {
      earlyEnds.set(key, [...(earlyEnds.get(key) ?? []), occurrence]);
      continue;
    }
    const siblings = firstArrivals.get(key) === occurrence ? (earlyEnds.get(key) ?? []) : [];
    const group = siblings.length === 0 ? groupToJoin(groups, occurrence) : undefined;
    if (group) group.push(occurrence);
    else if (!occurrence.isOptional)
      groups.push([occurrence, ...siblings.map((each) => ({ ...each, at: occurrence.at }))]);
  }
  return groups;
}

const broadcastKey = ({ arrow, label }: Occurrence): string =>
  `${arrow!.message.from} ${arrow!.message.sentAt} ${label}`;

function groupToJoin(groups: readonly Group[], occurrence: Occurrence): Group | undefined {
  for (let at = groups.length - 1; at >= 0; at--) {
    const group = groups[at]!;
    if (canShareRow(group, occurrence)) return group;
    const isSimultaneous = group[0].at === occurrence.at && group[0].kind === 'message';
    if (!isSimultaneous || group.some((other) => mustPrecede(other, occurrence))) return undefined;
  }
  return undefined;
}

const mustPrecede = ({ arrow }: Occurrence, { arrow: later }: Occurrence): boolean =>
  !arrow || !later || arrow.to === later.to || arrow.from === later.to || arrow.to === later.from;

function canShareRow(group: Group, next: Occurrence): boolean {
  const [first] = group;
  if (first.kind !== next.kind || first.label !== next.label || first.sentAt !== next.sentAt) return false;
  const { arrow } = next;
  if (!arrow) return first.at === next.at && group.every(({ step }) => step?.node !== next.step?.node);
  if (next.at - first.at > maxRowDurationMs) return false;
  const isBroadcast = (other: Occurrence) =>
    other.arrow!.to !== arrow.to && broadcastKey(other) === broadcastKey(next);
  // Equal replies share a caption, in which a later one would hide that a node decided too early or too late.
  const isEqualReply = (other: Occurrence) =>
    !other.step?.wrongValue &&
    other.arrow!.to === arrow.to &&
    other.arrow!.from !== arrow.from &&
    deepEqual(contentOf(other.arrow!), contentOf(arrow));
  return (
    group.every(isBroadcast) ||
    ((arrow.isReply || (arrow.end === 'lost' && arrow.message.role === 'message')) &&
      group.every(isEqualReply))
  );
}

const contentOf = ({ end, message: { to, request, message } }: SequenceArrow) => [end, to, request, message];
