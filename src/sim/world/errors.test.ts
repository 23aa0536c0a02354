import { describe, expect, it } from 'vitest';
import { append, send } from '../effects.ts';
import type { Faults } from '../faults.ts';
import type { Intervention, ScriptLine } from '../intervention.ts';
import type { Program } from '../program.ts';
import { WorldError } from './errors.ts';
import { emitEffectsOnStart, inputLoggingProgram } from './test-helpers.ts';
import { createWorld } from './world.ts';

/** Runs a program with this step on node a. Returns the error message that ends the run, and the world. */
function runFailing(step: (state: never, input: never) => unknown, options: { checks?: boolean } = {}) {
  const program = { init: () => ({ list: [1] }), step } as unknown as Program<unknown, string>;
  const world = createWorld({
    seed: 1,
    nodes: { a: program, b: inputLoggingProgram() as never },
    ...options,
  });
  let message = '';
  try {
    world.run();
  } catch (error) {
    expect(error).toBeInstanceOf(WorldError);
    message = (error as Error).message;
  }
  return { message, world };
}
const effects = (...list: unknown[]) => runFailing((state) => ({ state, effects: list })).message;

describe('the error for a program that breaks a rule', () => {
  it.each<[string, (state: { list: number[] }) => unknown, string]>([
    [
      'it throws',
      () => {
        throw new RangeError('no such term');
      },
      'a threw while handling its start event: RangeError: no such term',
    ],
    [
      'it is not finished',
      () => {
        throw Object.assign(new Error('To do: count the votes'), { name: 'UnfinishedError' });
      },
      'a reached unfinished code while handling its start event. To do: count the votes',
    ],
    [
      'it throws what is no error',
      () => {
        throw 'oops';
      },
      'a threw while handling its start event: oops',
    ],
    [
      'it changes its state in place',
      (state) => (state.list.push(2), { state, effects: [] }),
      'a mutated its input while handling its start event (Cannot add property 1, object is not extensible). A step must return a new state without changing the old state or the message.',
    ],
    [
      'it returns nothing',
      () => undefined,
      'a returned undefined while handling its start event. A step must return { state, effects }, with effects: [] if there is nothing to do.',
    ],
    [
      'it returns no effects',
      (state) => ({ state }),
      'a returned no list of effects while handling its start event. A step must return',
    ],
    [
      'it returns no state',
      () => ({ effects: [] }),
      'a returned no state while handling its start event. A step must return',
    ],
    [
      'its state is not plain data',
      () => ({ state: { log: [new Map()] }, effects: [] }),
      'a returned something that is not plain data while handling its start event: state.log[0] is a Map. States and effects are recorded, written to disk or sent, so use plain objects, arrays, strings, finite numbers, booleans and null.',
    ],
    [
      'its state holds undefined',
      () => ({ state: { vote: undefined }, effects: [] }),
      'state.vote is undefined, which JSON leaves out (write null)',
    ],
    [
      'its state holds what JSON cannot write',
      () => ({ state: { last: NaN }, effects: [] }),
      'state.last is NaN',
    ],
    [
      'its state leads back to itself',
      (state) => {
        const loop: { self?: unknown } = {};
        loop.self = loop;
        return { state: loop, effects: [state] };
      },
      'is circular',
    ],
  ])('%s', (_, step, message) => {
    expect(runFailing(step as never).message).toContain(message);
  });

  it.each([
    [
      { kind: 'sned', to: 'b' },
      'a returned an effect of unknown kind sned. Did you mean send? The valid kinds are send, persist,',
    ],
    [{ kind: 'explode' }, 'a returned an effect of unknown kind explode. The valid kinds are send'],
    [{ to: 'b' }, 'a returned {to=b} as an effect. Every effect needs a kind.'],
    ['send', 'a returned send as an effect. Every effect needs a kind.'],
    [null, 'a returned null as an effect. Every effect needs a kind.'],
    [send('z', 'hello'), 'a sent a message to z, which doesn’t exist. The nodes are a, b.'],
    [{ kind: 'send', message: 'hello' }, 'a sent a message to undefined, which doesn’t exist.'],
    [{ kind: 'send', to: 'b', message: { at: Infinity } }, 'effects[0].message.at is Infinity'],
    [
      { kind: 'setTimer', timer: 't', after: -5 },
      'a set its t timer to -5. Use a non-negative whole number of milliseconds, or a range [from, to].',
    ],
    [{ kind: 'setTimer', timer: 't', after: [200, 100] }, 'a set its t timer to [200, 100].'],
    [
      { kind: 'reply', client: 'c9', request: 1, reply: 1 },
      'a replied to c9, which hasn’t sent a request. Reply to the client that sent the request.',
    ],
  ])('an effect: %j', (effect, message) => {
    expect(effects(effect)).toContain(message);
  });

  it('names the message, timer or request that the program was handling', () => {
    const failing = inputLoggingProgram((input) => {
      if (input.kind !== 'start') throw new Error('no');
      return [];
    });
    const message = (what: Intervention) => {
      const world = createWorld({
        seed: 1,
        nodes: { a: failing, b: inputLoggingProgram(emitEffectsOnStart(send('a', 'hello'))) },
        script: [{ at: 0, intervention: what }],
      });
      try {
        world.run();
      } catch (error) {
        return (error as Error).message;
      }
      return '';
    };
    expect(message({ kind: 'heal-all' })).toBe(
      'a threw while handling the message “hello” from b: Error: no',
    );
    expect(message({ kind: 'fire', node: 'a', timer: 'tick' })).toBe(
      'a threw while handling its timer tick: Error: no',
    );
    const quick = { kind: 'request', client: 'c1', to: 'a', command: { kind: 'put', value: 5 } } as const;
    const world = createWorld({ seed: 1, nodes: { a: failing }, script: [{ at: 0, intervention: quick }] });
    expect(() => world.run()).toThrow('a threw while handling the request “put value=5” from c1: Error: no');
  });

  it('ends the trace, and the world does not continue', () => {
    const { message, world } = runFailing(() => {
      throw new Error('no');
    });
    const { events } = world.trace();
    expect(events.at(-2)).toMatchObject({ kind: 'start', node: 'a' });
    expect(events.at(-1)).toEqual({ at: 0, kind: 'error', node: 'a', message });
    expect(() => world.step()).toThrow(message);
    expect(world.trace().events).toEqual(events);
  });

  it('has the stack of the program, not that of the world', () => {
    const program = inputLoggingProgram(() => {
      throw new Error('no');
    });
    try {
      createWorld({ seed: 1, nodes: { a: program } }).run();
    } catch (error) {
      expect((error as Error).stack).toMatch(
        /^WorldError: a threw while handling its start event: Error: no\n\s+at .*errors\.test\.ts/,
      );
      expect((error as Error).cause).toMatchObject({ message: 'no' });
    }
  });

  it('reports a receiver that changes a message, before the sender’s copy changes', () => {
    const sender = inputLoggingProgram<{ items: string[] }>(
      emitEffectsOnStart(send<{ items: string[] }>('b', { items: ['x'] })),
    );
    const receiver = inputLoggingProgram<{ items: string[] }>((input) => {
      if (input.kind === 'message') input.message.items.push('y');
      return [];
    });
    const world = createWorld({ seed: 1, nodes: { a: sender, b: receiver } });
    expect(() => world.run()).toThrow('b mutated its input while handling the message “{items=[x]}” from a');
  });

  it('reports a program that changes data from its disk, or a client’s command', () => {
    const reader = inputLoggingProgram((input) => {
      if (input.kind === 'start') (input.disk['log'] as string[] | undefined)?.push('x');
      if (input.kind === 'request') (input.command as string[]).push('x');
      return [append('log', 'a')];
    });
    const run = (...script: ScriptLine[]) => createWorld({ seed: 1, nodes: { a: reader }, script }).run();
    expect(() =>
      run(
        { at: 5, intervention: { kind: 'crash', node: 'a' } },
        { at: 6, intervention: { kind: 'restart', node: 'a' } },
      ),
    ).toThrow('a mutated its input while handling its start event');
    expect(() =>
      run({ at: 5, intervention: { kind: 'request', client: 'c1', to: 'a', command: [] } }),
    ).toThrow('a mutated its input while handling the request “[]” from c1');
  });

  it('reports an exception in init', () => {
    const program = {
      init: () => {
        throw new Error('no');
      },
      step: () => null,
    } as never;
    expect(() => createWorld({ seed: 1, nodes: { a: program } })).toThrow('a threw in init: Error: no');
  });

  it('does not appear if checks are off', () => {
    expect(runFailing(() => ({ state: new Map(), effects: [] }), { checks: false }).message).toBe('');
  });
});

describe('a world rejects invalid options', () => {
  const nodes = { a: inputLoggingProgram(), b: inputLoggingProgram() };

  it.each<[Partial<Record<keyof Faults, unknown>>, string]>([
    [{ network: { loss: 1.5 } }, 'The loss probability must be between 0 and 1, but received 1.5.'],
    [
      { network: { latency: { kind: 'uniform', from: 9, to: 3 } } },
      'A latency cannot be from 9 to 3 ms. Put the smaller number first.',
    ],
    [
      { network: { latency: { kind: 'constant', ms: 0.5 } } },
      'A latency must be a non-negative whole number of milliseconds, but received 0.5.',
    ],
    [
      { disk: { unsynced: 'maybe' } },
      '“unsynced writes are” must be followed by lost, kept or some, but received maybe.',
    ],
  ])('faults: %j', (faults, message) => {
    expect(() => createWorld({ seed: 1, nodes, faults: faults as never })).toThrow(new WorldError(message));
  });

  it.each<[unknown, string]>([
    [{ kind: 'crash', node: 'z' }, 'There is no node z. The nodes are a, b.'],
    [
      { kind: 'cut', from: 'a', to: 'a', directions: 'both' },
      'There is no link from a to itself. Name two different nodes.',
    ],
    [{ kind: 'partition', groups: [['a', 'b']] }, 'A partition needs at least two non-empty groups.'],
    [
      { kind: 'partition', groups: [['a'], ['b', 'a']] },
      'a is in two groups of the partition. Delete it from one.',
    ],
    [
      { kind: 'request', client: 'a', to: 'b', command: '' },
      'a is a node, and only clients send requests. Give the client another name.',
    ],
    [
      { kind: 'request', client: 'c 1', to: 'b', command: '' },
      '“c 1” is not a valid name. A name starts with a letter and contains only letters, digits, _ and -.',
    ],
    [
      { kind: 'lose', from: 'a', to: 'b', nth: 0 },
      'Messages on a link are numbered from 1, so there is no message 0.',
    ],
    [
      { kind: 'delay', from: 'a', to: 'b', nth: 1, by: -3 },
      'The delay of a message must be a non-negative whole number of milliseconds, but received -3.',
    ],
    [
      { kind: 'random-faults', of: 'rains', every: 1, duration: [1, 2], until: 3 },
      'A recurring fault must be crashes, pauses, cuts or partitions, but received rains.',
    ],
    [
      { kind: 'random-faults', of: 'cuts', every: 0, duration: [1, 2], until: 3 },
      'The interval of a recurring fault must be at least 1 ms, but received 0.',
    ],
    [
      { kind: 'clock', node: 'a', faults: { drift: -1_000_000 } },
      'Clock drift must be a whole number of parts per million above -1000000, but received -1000000.',
    ],
    [
      { kind: 'clock', node: 'a', faults: { offset: 0.5 } },
      'A clock offset must be a whole number of milliseconds, but received 0.5.',
    ],
    [
      { kind: 'crsh', node: 'a' },
      'Unknown action “crsh”. Did you mean crash? The valid actions are cut, heal,',
    ],
  ])('interventions, in a script and by hand: %j', (what, message) => {
    const world = createWorld({ seed: 1, nodes });
    expect(() => world.do(what as Intervention)).toThrow(message);
    expect(world.trace().script).toEqual([]);
    expect(() =>
      createWorld({ seed: 1, nodes, script: [{ at: 0, intervention: what as Intervention }] }),
    ).toThrow(message);
  });

  it('names and seeds', () => {
    expect(() => createWorld({ seed: 1, nodes: {} })).toThrow('A simulation needs at least one node.');
    expect(() => createWorld({ seed: 1, nodes: { '1': inputLoggingProgram() } })).toThrow(
      '“1” is not a valid name.',
    );
    expect(() => createWorld({ seed: 1, nodes }).state('z')).toThrow(
      'There is no node z. The nodes are a, b.',
    );
    expect(() => createWorld({ seed: 0.5, nodes })).toThrow(
      'A seed must be a whole number, but received 0.5.',
    );
  });
});
