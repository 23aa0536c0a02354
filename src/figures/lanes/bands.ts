import type { Time } from '../../sim/index.ts';
import type { LaneCell, LaneStateBand, TimeRange } from './lanes.ts';

/** What a lane shows from a time on. `undefined` or an empty string leaves it empty. */
export type LaneChange = readonly [at: Time, cell: string | LaneCell | undefined];

/** One band per change, until the next one. Equal neighbors are merged, and the last change at a time wins. */
export function bandsFrom(time: TimeRange, changes: readonly LaneChange[]): readonly LaneStateBand[] {
  const distinct = changes
    .toSorted(([one], [other]) => one - other)
    .map(([at, cell]) => ({ at, cell: toCells(cell)[0] }))
    .filter(({ cell }, position, all) => cell?.isEvent || !isSame(cell, all[position - 1]?.cell));
  return distinct.flatMap(({ at, cell }, position) => {
    if (!cell) return [];
    const { words, tone, amount, isEvent, isPending = false } = cell;
    const before = distinct[position - 1]?.cell;
    const isNewlyDurable = at > time[0] && before?.words === words && before.isPending === true && !isPending;
    const shown = {
      words,
      tone,
      isPending,
      isNewlyDurable,
      ...(isEvent && { isEvent }),
      ...(amount !== undefined && { amount }),
    };
    const periods = within(time)([at, distinct[position + 1]?.at ?? Infinity]);
    return periods.map(([from, to]) => ({ from, to, ...shown }));
  });
}

/** Like `bandsFrom`, for things that take no time, such as commands. */
export const eventsFrom = (time: TimeRange, events: readonly LaneChange[]): readonly LaneStateBand[] =>
  bandsFrom(
    time,
    events.flatMap(([at, cell]) => toCells(cell).map((each): LaneChange => [at, { ...each, isEvent: true }])),
  );

/** Puts rows of bands into one lane, from top to bottom. */
export const stackRows = (...rows: readonly (readonly LaneStateBand[])[]): readonly LaneStateBand[] =>
  rows.flatMap((bands, row) =>
    bands.map((band) => ({ ...band, layer: { nth: rows.length - 1 - row, of: rows.length } })),
  );

export const toCells = (cell: LaneChange[1]): LaneCell[] =>
  cell ? [typeof cell === 'string' ? { words: cell } : cell] : [];

const isSame = (one: LaneCell | undefined, other: LaneCell | undefined): boolean =>
  one?.words === other?.words && one?.tone === other?.tone && one?.isPending === other?.isPending;

/** Clips a period to the time axis. The result is empty if nothing is left of it. */
export const within =
  ([first, last]: TimeRange) =>
  ([from, to]: TimeRange): TimeRange[] =>
    to <= first || from >= last || from === to ? [] : [[Math.max(first, from), Math.min(last, to)]];
