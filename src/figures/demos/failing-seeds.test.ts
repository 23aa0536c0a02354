import { expect, it } from 'vitest';
import type { Demo } from './demo.ts';
import {
  extractDisplayedCode,
  seedFailureFlagsAt,
  faultHandlePositions,
  findFailingSeeds,
} from './failing-seeds.ts';
import { fixAsDiff } from './describe-run.ts';

it('the code of a demo is shown without the condition that applies the fix', () => {
  const source = `const x = 1;
    // BEGIN DISPLAYED CODE
    function ask() {
      if (isFixed) wait();
      return x;
    }
    // END DISPLAYED CODE`;
  expect(extractDisplayedCode(source)).toEqual({
    code: 'function ask() {\n  wait();\n  return x;\n}',
    fixLine: 1,
  });
  expect(extractDisplayedCode('if (isFixed && isLate) return;')).toEqual({ code: '', fixLine: -1 });
});

it('the other runs keep their order in the stored bits', () => {
  const run = { headline: '', why: '', draw: () => ({ lanes: [], messages: [] }) };
  const demo: Demo = {
    ...{
      title: 'A demo',
      description: '',
      time: [0, 10],
      seedVariation: 'They differ.',
      precomputed: { code: '', fixLine: -1, failingSeeds: {} },
    },
    fault: { label: '', instruction: '', sign: 'crash', on: '', start: 1, from: 1, to: 9, step: 4 },
    play: ({ at, seed }) => ({ ...run, isBroken: seed % 10 === at }),
  };
  expect(faultHandlePositions(demo)).toEqual([1, 5, 9]);
  const precomputed = { ...demo.precomputed, failingSeeds: findFailingSeeds(demo, false) };
  const failing = [...seedFailureFlagsAt({ precomputed }, 5, false)].flatMap((fails, index) =>
    fails ? [index + 1] : [],
  );
  expect(failing).toEqual([5, 15, 25, 35, 45, 55, 65, 75, 85, 95]);
  expect(seedFailureFlagsAt({ precomputed }, 5, true).some(Boolean)).toBe(false);
});

it.each([
  ['a guard is added', 'if (late) return 1;|return 2;', 0, '+if (late) return 1;|return 2;'],
  ['a return replaces the one that it makes unreachable', 'return 1;|return 2;', 0, '-return 2;|+return 1;'],
  [
    'an assignment replaces the value that it discards',
    'let x: N = 1;|x = a.x;',
    1,
    '-let x: N = 1;|+let x: N = a.x;',
  ],
  ['an assignment that uses the old value is added', 'let x = 1;|x = x + 1;', 1, 'let x = 1;|+x = x + 1;'],
])('in the diff of a fix, %s', (_, code, line, diff) => {
  const lines = fixAsDiff({ code: code.replaceAll('|', '\n'), fixLine: line });
  expect(
    lines.map(({ text, change }) => (change ? { ins: '+', del: '-' }[change] : '') + text).join('|'),
  ).toBe(diff);
});
