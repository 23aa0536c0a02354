import { beforeAll, describe, expect, it } from 'vitest';
import { designs } from '../../docs/02-total-ordering/07-choosing-an-ordering-design/designs.ts';
import { drills, run, worstOf } from '../../docs/02-total-ordering/07-choosing-an-ordering-design/drills.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';

/**
 * The last lesson of chapter 2 draws conclusions from ten seeds. These tests check that they hold for more.
 */
const seeds = Array.from({ length: 25 }, (_, index) => index + 1);
const [noFailure, crash, partition, stall] = Object.keys(drills) as [string, string, string, string];

const folder = `${repoRoot}/docs/02-total-ordering/07-choosing-an-ordering-design`;
const table = new Map<string, ReturnType<typeof worstOf>>();
const worst = (name: string, drill: string) => table.get(`${name} / ${drill}`)!;
const errorsOf = (name: string, drill: string) => {
  const { slowest: _, ...errors } = worst(name, drill);
  return errors;
};
const none = { unanswered: 0, lost: 0, duplicated: 0 };

beforeAll(() => {
  for (const drill of Object.keys(drills))
    for (const [name, design] of Object.entries(designs))
      table.set(`${name} / ${drill}`, worstOf(seeds.map((seed) => run(design, drill, seed))));
});

it('the table of the lesson matches the output of its example', () => {
  const rows = [...readText(`${folder}/index.mdx`).matchAll(/^\| \*\*([\w ]+)\*\* \| (\d.*) \|$/gm)].map(
    ([, name, cells]) => {
      const [healthy, crashOrPartition, stalled] = cells!.replaceAll('*', '').split(' | ');
      return [name, healthy, crashOrPartition, crashOrPartition, stalled];
    },
  );
  const printed = readText(`${folder}/main.ts.out`)
    .trimEnd()
    .split(/\n(?=\S)/)
    .map((design) => [design.split('\n')[0], ...[...design.matchAll(/: (.*)/g)].map(([, result]) => result)]);
  expect(rows).toEqual(printed);
});

describe('the failure drills of the lesson on choosing a design', () => {
  it('cause no errors without a failure, and the plain sequencer is the fastest', () => {
    for (const name of Object.keys(designs)) expect(errorsOf(name, noFailure), name).toEqual(none);
    const times = Object.keys(designs).map((name) => worst(name, noFailure).slowest);
    expect(worst('Plain sequencer', noFailure).slowest).toBe(Math.min(...times));
  });

  it.each(['Gating sequencer', 'Kafka', 'Consensus'])('cause no errors in the design %s', (name) => {
    for (const drill of Object.keys(drills)) expect(errorsOf(name, drill), drill).toEqual(none);
  });

  it.each([crash, partition])(
    'make the plain sequencer drop and lose commands in a %s, but repeat none',
    (drill) => {
      const { unanswered, lost, duplicated } = worst('Plain sequencer', drill);
      expect(Math.min(unanswered, lost)).toBeGreaterThan(0);
      expect(duplicated).toBe(0);
    },
  );

  it('spare the plain sequencer with a slow operator only if the partition heals first', () => {
    const lost = (drill: string, operatorDelay: number) =>
      worstOf(seeds.map((seed) => run(designs['Plain sequencer']!, drill, seed, operatorDelay))).lost;
    expect(lost(partition, 1500)).toBe(0);
    expect(lost(crash, 1500)).toBeGreaterThan(0);
    // The partition lasts 600 ms, so it outlasts this operator.
    expect(lost(partition, 550)).toBeGreaterThan(0);
    expect(readText(`${folder}/index.mdx`)).toContain('only because the partition heals');
  });

  it('take as long as the lesson says with every node nearby', () => {
    function slowest(name: string) {
      // This moves the slow link between two replicas that send each other nothing.
      const [, leader, remote] = designs[name]!.replicas as [string, string, string];
      const design = { ...designs[name]!, leader, remote };
      return worstOf(seeds.slice(0, 10).map((seed) => run(design, noFailure, seed))).slowest;
    }
    expect(readText(`${folder}/index.mdx`)).toContain(
      `it takes ${slowest('Gating sequencer')} ms, against ${slowest('Consensus')} ms`,
    );
  });

  it('delay the designs that wait for a stalled replica, but not consensus', () => {
    expect(worst('Gating sequencer', stall).slowest).toBeGreaterThan(600);
    expect(worst('Kafka', stall).slowest).toBeGreaterThan(worst('Kafka', noFailure).slowest);
    expect(worst('Consensus', stall).slowest).toBe(worst('Consensus', noFailure).slowest);
  });
});
