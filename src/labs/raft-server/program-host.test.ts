import { describe, expect, it } from 'vitest';
import { append, cancelTimer, persist, reply, send, setTimer, sync, type Effect } from '../../sim/index.ts';
import { startProgramHost } from './program-host.ts';

type Effects = readonly Effect<string, string>[];

/**
 * Hosts a program that responds to each message with the given effects. The test decides when syncs complete.
 */
function start(reactions: Readonly<Record<string, Effects>>, startEffects: Effects = []) {
  const seen: string[] = [];
  const syncs: (() => void)[] = [];
  const timers = new Map<number, () => void>();
  let last = 0;
  const host = startProgramHost<readonly string[], string, string, string>(
    {
      init: () => [],
      step(state, input) {
        const name =
          input.kind === 'message' ? input.message : input.kind === 'timer' ? input.timer : input.kind;
        return {
          state: [...state, name],
          effects: name === 'start' ? startEffects : (reactions[name] ?? []),
        };
      },
    },
    'a',
    ['a', 'b'],
    {
      storage: {
        disk: {},
        persist: (key) => seen.push(`write ${key}`),
        append: (key) => seen.push(`write ${key}`),
        sync: (done) => syncs.push(done),
      },
      network: {
        send: (to, message) => seen.push(`${message} to ${to}`),
        reply: (client, request, answer) => seen.push(`${answer} to ${client} #${request}`),
      },
      clock: {
        now: () => 0,
        after(ms, call) {
          const id = ++last;
          timers.set(id, call);
          seen.push(`timer in ${ms}`);
          return () => timers.delete(id);
        },
      },
      randomInteger: (_from, to) => to,
    },
    (state) => seen.push(`state ${state.join()}`),
  );
  seen.length = 0;
  return {
    /** Delivers a message, and returns the resulting operations. */
    deliver(message: string) {
      host.receive('b', message);
      return seen.splice(0);
    },
    completeSync() {
      syncs.shift()!();
      return seen.splice(0);
    },
    fire() {
      for (const call of [...timers.values()]) call();
      return seen.splice(0);
    },
    syncs,
  };
}

const answer = reply({ client: 'c', request: 1 }, 'done');

describe('a host', () => {
  it('performs the effects of a step in order', () => {
    const { deliver } = start({ hello: [send('b', 'one'), answer, send('a', 'two')] });
    expect(deliver('hello')).toEqual(['one to b', 'done to c #1', 'two to a', 'state start,hello']);
  });

  it('holds back messages and replies until the write before them is synced', () => {
    const { deliver, completeSync } = start({
      vote: [send('b', 'early'), persist('vote', 'b'), send('b', 'yes'), answer],
    });
    expect(deliver('vote')).toEqual(['early to b', 'write vote']);
    expect(completeSync()).toEqual(['yes to b', 'done to c #1', 'state start,vote']);
  });

  it('continues with other steps during a sync, and holds back what they send', () => {
    const { deliver, completeSync } = start({
      one: [append('log', 1), send('b', 'one')],
      two: [send('b', 'two')],
    });
    deliver('one');
    expect(deliver('two')).toEqual([]);
    expect(completeSync()).toEqual(['one to b', 'state start,one', 'two to b', 'state start,one,two']);
    expect(deliver('two')).toEqual(['two to b', 'state start,one,two,two']);
  });

  it('sends after each sync only what depends on no later one', () => {
    const { deliver, completeSync } = start({
      one: [append('log', 1), send('b', 'one')],
      two: [append('log', 2), answer],
    });
    deliver('one');
    deliver('two');
    expect(completeSync()).toEqual(['one to b', 'state start,one']);
    expect(completeSync()).toEqual(['done to c #1', 'state start,one,two']);
  });

  it('does not wait for a write that needs no sync, until the program asks for one', () => {
    const { deliver, syncs } = start({
      one: [append('log', 1, { sync: false }), send('b', 'one')],
      two: [sync(), send('b', 'two')],
    });
    expect(deliver('one')).toEqual(['write log', 'one to b', 'state start,one']);
    expect(syncs).toHaveLength(0);
    expect(deliver('two')).toEqual([]);
    expect(syncs).toHaveLength(1);
  });

  it('sets and cancels timers immediately, even during a sync', () => {
    const { deliver, fire } = start({
      wait: [persist('vote', 'b'), setTimer('election', [150, 300])],
      again: [setTimer('election', 50)],
      stop: [cancelTimer('election')],
      election: [send('b', 'elect me')],
    });
    expect(deliver('wait')).toEqual(['write vote', 'timer in 300']);
    expect(deliver('again')).toEqual(['timer in 50']);
    deliver('stop');
    expect(fire()).toEqual([]);
  });

  it('delivers a timer to the program when it fires', () => {
    const { deliver, fire } = start({ wait: [setTimer('election', 150)], election: [send('b', 'elect me')] });
    deliver('wait');
    expect(fire()).toEqual(['elect me to b', 'state start,wait,election']);
  });
});
