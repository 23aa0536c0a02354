import { describe, expect, it } from 'vitest';
import { system } from '../fixtures/naive-register.ts';
import { system as pingAck } from '../fixtures/ping-ack.ts';
import { send } from '../effects.ts';
import { toCheckResult } from '../check-result.ts';
import { parseScenario } from '../scenario/parse.ts';
import { runScenario, type System } from '../scenario/run.ts';
import { hashTrace } from '../trace/hash.ts';
import { inputLoggingProgram, type InputLog } from '../world/test-helpers.ts';
import { pinRandomness } from './pin-randomness.ts';
import { shrink, shrinkInSteps } from './shrink.ts';
import { describeFailure } from './describe-failure.ts';

/** Random faults, while three clients write and read two keys of a register. */
const busy = parseScenario(
  [
    'loss 5%',
    'duplication 5%',
    'reordering 10%',
    'crashes every 300ms for 20ms to 80ms until 2s',
    'cuts every 300ms for 50ms to 100ms until 2s',
    ...Array.from({ length: 40 }, (_, index) => {
      const what =
        index % 2 ? `get ${index % 3 ? 'x' : 'y'}` : `put ${index % 4 ? 'y' : 'x'} ${index * 7 + 20}`;
      return `at ${index * 37 + 13}ms client c${index % 3} sends ${what} to primary`;
    }),
  ].join('\n'),
  system,
);
const failingSeed = Array.from({ length: 50 }, (_, index) => index + 1).find(
  (seed) => runScenario(system, { ...busy, seed }).failure,
)!;
const failing = { ...busy, seed: failingSeed };

describe('pinRandomness', () => {
  it('writes the random faults into the script without changing the run', () => {
    const lossy = parseScenario(
      'loss 20%\nduplication 20%\nreordering 30%\ncrashes every 100ms for 10ms to 40ms until 400ms\ncuts every 90ms for 10ms to 40ms until 400ms',
      pingAck,
    );
    const withoutSettings = (scenario: typeof lossy) => {
      const { trace } = runScenario(pingAck, scenario);
      return hashTrace({ ...trace, events: trace.events.filter(({ kind }) => kind !== 'settings') });
    };
    for (let seed = 1; seed <= 30; seed++) {
      const scenario = { ...lossy, seed };
      const pinned = pinRandomness(scenario, runScenario(pingAck, scenario).trace, pingAck.nodes);
      expect(pinned.script.some((line) => line.intervention.kind === 'random-faults')).toBe(false);
      expect(withoutSettings(pinned)).toBe(withoutSettings(scenario));
    }
  });
});

describe('shrink', () => {
  it('returns null for a scenario that does not fail', () => {
    expect(shrink(system, parseScenario('client c1 sends put x 5 to primary', system))).toBeNull();
  });

  it('reduces a long script to a few lines that fail in the same way', () => {
    const shrunk = shrink(system, failing)!;
    expect(shrunk.lines).toBeGreaterThan(50);
    expect(shrunk.scenario.script.length).toBeLessThanOrEqual(4);
    expect(runScenario(system, shrunk.scenario).failure).toEqual(shrunk.failure);
    expect(shrunk.failure.source).toBe('finalCheck');
  });

  it('keeps only lines that are necessary', () => {
    const { scenario } = shrink(system, failing)!;
    scenario.script.forEach((_, index) => {
      const script = scenario.script.filter((_, other) => other !== index);
      expect(runScenario(system, { ...scenario, script }).failure).toBeNull();
    });
  });

  it('finds the lost message that matters, and deletes the nodes that do not', () => {
    const talkative: System<InputLog, string> = {
      nodes: ['a', 'b', 'c', 'd', 'e'],
      program: (node) =>
        inputLoggingProgram((input) =>
          input.kind === 'start' && node === 'a'
            ? Array.from({ length: 9 }, (_, n) => send(n % 2 ? 'b' : 'c', `${n}`))
            : [],
        ),
      finalCheck: (_, world) =>
        toCheckResult(world.state('b').includes('a: 5') ? undefined : 'b has never heard of 5.'),
    };
    const seeds = Array.from({ length: 100 }, (_, index) => index + 1);
    const scenario = parseScenario('loss 50%', talkative);
    const seed = seeds.find((each) => runScenario(talkative, { ...scenario, seed: each }).failure)!;
    const shrunk = shrink(talkative, { ...scenario, seed })!;
    expect(shrunk.scenario).toMatchObject({
      nodes: ['a', 'b', 'c'], // a also sends to c, and would break a rule without it
      script: [{ at: 0, intervention: { kind: 'lose', from: 'a', to: 'b', nth: 3 } }],
    });
  });

  it('keeps the original failure, and ignores scenarios that fail in another way', () => {
    const twoBugs: System<InputLog, string> = {
      nodes: ['a', 'b'],
      program: () =>
        inputLoggingProgram((input) =>
          input.kind === 'request' && input.command === 'bang' ? [send('z', '')] : [],
        ),
      finalCheck: ({ events }) =>
        toCheckResult(events.some(({ kind }) => kind === 'crash') ? 'Somebody crashed.' : undefined),
    };
    const scenario = parseScenario('client c1 sends bang to a\nat 5ms crash b\nat 20ms crash a', twoBugs);
    const shrunk = shrink(twoBugs, scenario)!;
    expect(shrunk.failure.source).toBe('error');
    expect(shrunk.scenario.script).toHaveLength(1);
  });

  it('returns its best result when the runs are spent', () => {
    const shrunk = shrink(system, failing, { runs: 5 })!;
    expect(shrunk.runs).toBe(5);
    expect(runScenario(system, shrunk.scenario).failure).toEqual(shrunk.failure);
  });
});

describe('shrinkInSteps', () => {
  it('yields before each run, and finds the same result', () => {
    const steps = shrinkInSteps(system, failing, { runs: 60 });
    let pauses = 0;
    let step = steps.next();
    for (; !step.done; step = steps.next()) pauses += 1;
    expect(step.value).toEqual(shrink(system, failing, { runs: 60 }));
    expect(pauses).toBe(step.value!.runs);
  });

  it('ignores runs that have too many events', () => {
    const { events } = runScenario(system, failing).world;
    expect(shrink(system, failing, { events: events - 1 })).toBeNull();
    expect(shrink(system, failing, { events })).not.toBeNull();
  });
});

describe('describeFailure', () => {
  const description = describeFailure(shrink(system, failing)!);

  it('says what went wrong, which lines cause it, and how to repeat it', () => {
    expect(description).toMatch(
      /^With seed \d+: c\d’s “get key=\w” \(.*\) returned .*, which no order explains: .*, so the result could only be \d+\.\nMinimal reproduction \(\d of \d+ lines, found in \d+ runs\):\n +\d+ms {2}c\d sends “put \w \d+” to primary\n/,
    );
  });

  it('ends with a scenario that fails with the same sentence', () => {
    const text = description.split('To reproduce it, run this scenario in the browser or in Node:\n')[1]!;
    const { failure } = runScenario(system, parseScenario(text, system));
    expect(description).toContain(failure!.message);
  });

  it('says if the system fails without any intervention', () => {
    const broken = { ...system, finalCheck: () => toCheckResult('It is always wrong.') };
    const text = describeFailure(shrink(broken, parseScenario('crash primary', system))!);
    expect(text).toContain('With seed 1: It is always wrong.\nIt fails even without any faults.\n');
  });
});
