import { expect, it } from 'vitest';
import { findCounterexample } from '../../src/sim/model-check/bfs.ts';
import type { ModelAction, GlobalState } from '../../src/sim/model-check/global-state.ts';
import { createStateSpace, type StateSpace } from '../../src/sim/model-check/state-space.ts';
import { isTerminalState, createPathCounter } from '../../src/sim/model-check/count-paths.ts';
import { importFigure } from './figure-definitions.ts';
import type { Puzzle } from '../../src/figures/puzzles/puzzle.ts';
import { figureFiles } from '../../src/plugins/figures/figure-files.ts';
import { describeContent } from './describe-content.ts';

/** Every transition that a reader can reach. A game ends at a violation. */
function* everyMove(
  space: StateSpace,
): Generator<readonly [before: GlobalState, move: ModelAction, after: GlobalState]> {
  const known = new Set<string>();
  const open = [space.start];
  for (let at = open.pop(); at; at = open.pop()) {
    if (known.has(space.keyOf(at)) || isTerminalState(at) || space.violation(at) !== null) continue;
    known.add(space.keyOf(at));
    for (const move of space.actions(at)) {
      const after = space.after(at, move);
      yield [at, move, after];
      open.push(after);
    }
  }
}

/**
 * The part of a move that must not depend on the rule: its sender and receiver. A rule can change a message's
 * content.
 */
const shape = (move: ModelAction): readonly string[] =>
  'packet' in move ? [move.kind, move.packet.from, move.packet.to] : [move.kind, move.node];

/** A sentence can begin with a server's name. */
const sentences = /^(?:[A-Z]|n\d)[^*]*[.?!]$/;
const noGaps = /^(?!.*(undefined|null|NaN)).+$/;

describeContent(figureFiles('puzzle').keys(), async (name) => {
  const puzzle = await importFigure<Puzzle>('puzzle', name);
  it('says what to do, and what has come of it', () => {
    expect(puzzle.goal).toMatch(sentences);
    expect(puzzle.intro).toMatch(sentences);
    for (const { rules, rule, power, won, proof } of puzzle.rounds) {
      for (const text of [rule, power, proof?.why]) if (text !== undefined) expect(text).toMatch(sentences);
      const broken = findCounterexample(createStateSpace(rules)).counterexample?.violation;
      expect([won === undefined, proof === undefined]).toEqual([broken === undefined, broken !== undefined]);
      if (!won || broken === undefined) continue;
      expect(won(broken).headline).toMatch(/^(?:[A-Z]|n\d).*\*.+\*.*$/);
      expect(won(broken).why).toMatch(sentences);
    }
  });

  it.each(puzzle.rounds.map((round, nth) => [nth + 1, round] as const))(
    'has words for every move of round %i',
    (_, { rules, proof }) => {
      const texts = new Set<string>();
      const descriptions = new Set<string>();
      const spaces = [rules, ...(proof?.without ? [proof.without] : [])].map((rules) =>
        createStateSpace(rules),
      );
      for (const [before, move, after] of spaces.flatMap((space) => [...everyMove(space)])) {
        descriptions.add(puzzle.describeMove(before, move, after));
        if (isTerminalState(after)) descriptions.add(puzzle.ending(after));
        for (const packet of after.packets) texts.add(puzzle.labelPacket(packet).text);
        for (const seat of puzzle.visibleNodes) {
          const { name, value, notes = [] } = puzzle.displayNode(seat, after);
          for (const text of [name, value, ...notes]) texts.add(text);
        }
      }
      for (const sentence of descriptions) expect(sentence).toMatch(sentences);
      for (const text of [...descriptions, ...texts]) expect(text).toMatch(noGaps);
    },
  );

  it('proves what it says, and the same games can be won without the rule', () => {
    for (const { rules, proof } of puzzle.rounds) {
      if (!proof) continue;
      const space = createStateSpace(rules);
      const paths = createPathCounter(space);
      const { all } = paths.count(space.start);
      expect(findCounterexample(space)).toMatchObject({ counterexample: null, isComplete: true });
      if (!proof.without) continue;
      const free = createStateSpace(proof.without);
      const other = createPathCounter(free);
      expect(other.count(free.start).all).toBe(all);
      expect(other.count(free.start).violating).toBeGreaterThan(0);
      for (let number = 0; number < all; number += Math.ceil(all / 150))
        expect(other.nth(number).actions.map(shape), `game ${number}`).toEqual(
          paths.nth(number).actions.map(shape),
        );
    }
  });
});

it.each<[name: string, round: number, shortest: number, broken: number, all: number]>([
  ['replica-divergence', 1, 4, 12, 24],
  ['replica-divergence', 2, 6, 360, 720],
  ['replica-divergence', 3, Infinity, 0, 41_040],
  ['election', 1, 5, 8, 30],
  ['election', 2, Infinity, 0, 1_158],
  ['fencing', 1, 3, 1, 3],
  ['fencing', 2, Infinity, 0, 266],
])('%s, round %i: %d moves win, and %d of %d games', async (name, round, nearest, broken, all) => {
  const { rounds } = await importFigure<Puzzle>('puzzle', name);
  const space = createStateSpace(rounds[round - 1]!.rules);
  expect(createPathCounter(space).count(space.start)).toEqual({
    all,
    violating: broken,
    stepsToViolation: nearest,
  });
});
