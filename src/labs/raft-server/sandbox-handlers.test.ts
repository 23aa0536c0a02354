import { expect, it } from 'vitest';
import { cancelTimer, persist, send, setTimer, type Effect } from '../../sim/index.ts';
import { textLogMachine } from './text-log-machine.ts';
import type { HostInput, HostOutput } from './protocol.ts';
import { createRaftRpcHandlers, type RaftProgram } from './sandbox-handlers.ts';

/**
 * Hosts a program that responds to messages and timers with the given effects. Returns a function from inputs
 * to outputs.
 */
async function start(reactions: Readonly<Record<string, readonly Effect<string>[]>>) {
  const program: RaftProgram = {
    init: () => ({ currentTerm: 1, role: { kind: 'follower' }, machine: textLogMachine.initial }),
    step(state, input) {
      const name =
        input.kind === 'message' ? String(input.message) : input.kind === 'timer' ? input.timer : input.kind;
      return { state, effects: (reactions[name] ?? []) as readonly Effect<unknown, never>[] };
    },
  };
  const handlers = createRaftRpcHandlers({
    exports: { createRaftNode: () => program },
    guarded: (run) => run(),
  });
  const take = async (...inputs: readonly HostInput[]) => {
    const outputs = (await handlers['take']!(inputs as never)) as readonly HostOutput[];
    return outputs.filter(({ kind }) => kind !== 'state');
  };
  await take({ kind: 'start', self: 'a', nodes: ['a', 'b'], disk: '' });
  return take;
}

const incoming = (message: string): HostInput => ({ kind: 'message', from: 'b', message });

it('writes once for a whole batch, before everything that waits for a write', async () => {
  const take = await start({
    one: [send('b', 'early'), persist('vote', 1), send('b', 'one')],
    two: [persist('vote', 2), send('b', 'two')],
  });
  expect(await take(incoming('one'), incoming('two'))).toEqual([
    { kind: 'send', to: 'b', message: 'early' },
    { kind: 'append', text: expect.stringContaining('"vote"') },
    { kind: 'send', to: 'b', message: 'one' },
    { kind: 'send', to: 'b', message: 'two' },
  ]);
});

it('ignores a timer that fires after it was reset or canceled', async () => {
  const take = await start({
    wait: [setTimer('election', 150)],
    stop: [cancelTimer('election')],
    election: [send('b', 'elect me')],
  });
  const fired = (timer: number): HostInput => ({ kind: 'timer', timer });
  expect(await take(incoming('wait'))).toEqual([{ kind: 'setTimer', timer: 1, ms: 150 }]);
  // The program resets the timer in the same batch in which the old one fires.
  expect(await take(incoming('wait'), fired(1))).toEqual([
    { kind: 'cancelTimer', timer: 1 },
    { kind: 'setTimer', timer: 2, ms: 150 },
  ]);
  expect(await take(incoming('stop'), fired(2))).toEqual([{ kind: 'cancelTimer', timer: 2 }]);
  await take(incoming('wait'));
  expect(await take(fired(3), fired(3))).toEqual([{ kind: 'send', to: 'b', message: 'elect me' }]);
});
