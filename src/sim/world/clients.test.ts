import { describe, expect, it } from 'vitest';
import { reply } from '../effects.ts';
import type { ScriptLine } from '../intervention.ts';
import type { Program } from '../program.ts';
import type { ClientOptions } from './clients.ts';
import { tenMsLatency } from './test-helpers.ts';
import { createWorld } from './world.ts';

/** Answers each request with the number of requests so far, or redirects the client. */
const counter = (
  elsewhere?: string,
): Program<readonly string[], never, string, number | { ask: string }> => ({
  init: () => [],
  step(seen, input) {
    if (input.kind !== 'request') return { state: seen, effects: [] };
    const state = [...seen, `${input.client} #${input.request} ${input.command}`];
    return { state, effects: [reply(input, elsewhere === undefined ? state.length : { ask: elsewhere })] };
  },
});

const requestAt = (at: number, client: string, to: string, command: string): ScriptLine<string> => ({
  at,
  intervention: { kind: 'request', client, to, command },
});

function run(
  script: readonly ScriptLine<string>[],
  {
    clients,
    first = counter(),
  }: { clients?: ClientOptions<number | { ask: string }>; first?: ReturnType<typeof counter> } = {},
) {
  const world = createWorld({
    seed: 1,
    nodes: { a: first, b: counter() },
    faults: tenMsLatency,
    script,
    clients,
  });
  world.run();
  const history = world
    .trace()
    .events.flatMap((event) =>
      event.kind === 'invoke' || event.kind === 'retry' || event.kind === 'return'
        ? [
            `${event.at} ${event.node} ${event.kind} #${event.request}${event.kind === 'return' ? ` ${event.reply}` : ''}`,
          ]
        : [],
    );
  return { world, history };
}

describe('a client', () => {
  it('gets a response to each request, and numbers its requests from 1', () => {
    const { history, world } = run([
      requestAt(0, 'c1', 'a', 'x'),
      requestAt(5, 'c2', 'a', 'y'),
      requestAt(30, 'c1', 'b', 'z'),
    ]);
    expect(history).toEqual([
      '0 c1 invoke #1',
      '5 c2 invoke #1',
      '20 c1 return #1 1',
      '25 c2 return #1 2',
      '30 c1 invoke #2',
      '50 c1 return #2 1',
    ]);
    expect(world.clients).toEqual(['c1', 'c2']);
    expect(world.state('a')).toEqual(['c1 #1 x', 'c2 #1 y']);
  });

  it('waits forever if it has no retry time', () => {
    expect(
      run([{ at: 0, intervention: { kind: 'crash', node: 'a' } }, requestAt(0, 'c1', 'a', 'x')]).history,
    ).toEqual(['0 c1 invoke #1']);
  });

  it('retries at the next node, with the same request number, until it gets a response', () => {
    const { history, world } = run(
      [{ at: 0, intervention: { kind: 'crash', node: 'a' } }, requestAt(0, 'c1', 'a', 'x')],
      {
        clients: { retryAfter: 50 },
      },
    );
    expect(history).toEqual(['0 c1 invoke #1', '50 c1 retry #1', '70 c1 return #1 1']);
    expect(world.state('b')).toEqual(['c1 #1 x']);
    expect(world.now).toBe(70);
  });

  it('retries at the same node if it insists', () => {
    const { history } = run(
      [
        { at: 0, intervention: { kind: 'crash', node: 'a' } },
        requestAt(0, 'c1', 'a', 'x'),
        { at: 70, intervention: { kind: 'restart', node: 'a' } },
      ],
      { clients: { retryAfter: 50, retriesSameNode: true } },
    );
    expect(history).toEqual(['0 c1 invoke #1', '50 c1 retry #1', '100 c1 retry #1', '120 c1 return #1 1']);
  });

  it('ignores a second response', () => {
    const { history, world } = run(
      [
        { at: 0, intervention: { kind: 'delay', from: 'a', to: 'c1', nth: 1, by: 100 } },
        requestAt(0, 'c1', 'a', 'x'),
      ],
      {
        clients: { retryAfter: 50 },
      },
    );
    expect(history).toEqual(['0 c1 invoke #1', '50 c1 retry #1', '70 c1 return #1 1']);
    expect(world.state('a')).toEqual(world.state('b'));
    expect(world.trace().events.at(-1)).toMatchObject({ at: 120, kind: 'deliver', node: 'c1', from: 'a' });
  });

  it('gives up after the maximum number of tries', () => {
    const cut = (to: string): ScriptLine<string> => ({
      at: 0,
      intervention: { kind: 'cut', from: 'c1', to, directions: 'one' },
    });
    const { history } = run([cut('a'), cut('b'), requestAt(0, 'c1', 'a', 'x')], {
      clients: { retryAfter: 50, maxAttempts: 3 },
    });
    expect(history).toEqual(['0 c1 invoke #1', '50 c1 retry #1', '100 c1 retry #1']);
  });

  it('follows redirects, up to the maximum number of tries', () => {
    const redirect = (answer: number | { ask: string }) => (typeof answer === 'object' ? answer.ask : null);
    expect(
      run([requestAt(0, 'c1', 'a', 'x')], { clients: { redirect }, first: counter('b') }).history,
    ).toEqual(['0 c1 invoke #1', '20 c1 retry #1', '40 c1 return #1 1']);
    const inCircles = run([requestAt(0, 'c1', 'a', 'x')], {
      clients: { redirect, maxAttempts: 3 },
      first: counter('a'),
    });
    expect(inCircles.history).toEqual(['0 c1 invoke #1', '20 c1 retry #1', '40 c1 retry #1']);
  });

  it('continues to wait after a reply that is not a response, and then retries', () => {
    const isFinalReply = (answer: number | { ask: string }) => typeof answer === 'number';
    const { history } = run([requestAt(0, 'c1', 'a', 'x')], {
      clients: { isFinalReply, retryAfter: 50 },
      first: counter('nobody'),
    });
    expect(history).toEqual(['0 c1 invoke #1', '50 c1 retry #1', '70 c1 return #1 1']);
  });

  it('can send a command as text, which the world parses', () => {
    const program: Program<readonly unknown[], never, { readonly add: number }> = {
      init: () => [],
      step: (seen, input) => ({
        state: input.kind === 'request' ? [...seen, input.command] : seen,
        effects: [],
      }),
    };
    const readCommand = (text: string) => {
      const [, digits] = /^add (\d+)$/.exec(text) ?? [];
      if (digits === undefined) throw new Error('Write: add 5');
      return { add: Number(digits) };
    };
    const script = (command: string) => [
      { at: 0, intervention: { kind: 'request', client: 'c1', to: 'a', command } } as const,
    ];
    const world = createWorld({ seed: 1, nodes: { a: program }, readCommand, script: script('add 5') });
    world.do({ kind: 'request', client: 'c1', to: 'a', command: 'add 7' });
    world.run();
    expect(world.state('a')).toEqual([{ add: 7 }, { add: 5 }]);
    expect(world.trace().script.map((line) => line.intervention)).toMatchObject([
      { command: 'add 5' },
      { command: 'add 7' },
    ]);
    expect(() =>
      createWorld({ seed: 1, nodes: { a: program }, readCommand, script: script('ad 5') }),
    ).toThrow('“ad 5” is not a command. Write: add 5');
  });
});
