import { majorityOf } from '../ordering/quorum/majority.ts';
import type { NodeId } from '../../sim/index.ts';
import type { Server } from './types.ts';

/** The highest value that a majority has reached, given the value of each member. */
export function quorumValue(values: readonly number[]): number {
  let highest = 0;
  for (const value of values)
    if (value > highest && countAtLeast(values, value) >= majorityOf(values.length)) highest = value;
  return highest;
}

const countAtLeast = (values: readonly number[], threshold: number): number =>
  values.reduce((count, value) => (value >= threshold ? count + 1 : count), 0);

/** The value of each member. A leader that is no longer a member does not count itself (dissertation §4.2.2). */
export const valuesOfMembers = (
  { members, self }: Server<unknown, unknown>,
  peerValues: Readonly<Record<NodeId, number>>,
  ownValue: number,
): readonly number[] => members.map((member) => (member === self ? ownValue : peerValues[member]!));
