import { describe, expect, it } from 'vitest';
import type { StateMachine } from '../voting/index.ts';
import { applyOnce, type ReplicatedState } from './sessions.ts';

const sum: StateMachine<number, number, number> = {
  initial: 0,
  apply: (total, add) => ({ state: total + add, output: total + add }),
};
const fresh: ReplicatedState<number> = { machine: 0, sessions: [] };
const execute = (
  before: ReplicatedState<number>,
  client: string,
  request: number,
  add: number,
  maxSessions = 9,
) => applyOnce(sum, before, { term: 1, kind: 'command', client, request, command: add }, maxSessions);

describe('applyOnce', () => {
  it('passes a request to the machine once, and returns the same response to each retry', () => {
    const once = execute(fresh, 'ana', 1, 5);
    expect(once).toMatchObject({ machine: 5, reply: { kind: 'done', output: 5 }, isNew: true });
    const other = execute(once, 'bo', 1, 7);
    const twice = execute(other, 'ana', 1, 5);
    expect(twice).toMatchObject({ machine: 12, reply: { kind: 'done', output: 5 }, isNew: false });
  });

  it('does not pass a request to the machine after a later one from the same client', () => {
    const after = execute(execute(fresh, 'ana', 1, 5), 'ana', 3, 1);
    const late = execute(after, 'ana', 2, 100);
    expect(late.machine).toBe(6);
    expect(late.reply).toEqual({
      kind: 'refused',
      why: 'Request 2 of ana came after its request 3, and its result is no longer stored.',
    });
  });

  it('remembers a limited number of clients, and forgets the one whose last request is oldest', () => {
    const clients = (sessions: ReplicatedState<number>['sessions']) => sessions.map(({ client }) => client);
    let after: ReplicatedState<number> = fresh;
    for (const [request, client] of ['ana', 'bo', 'ana', 'cy'].entries())
      after = execute(after, client, request + 1, 1, 2);
    expect(clients(after.sessions)).toEqual(['ana', 'cy']);
    expect(after.machine).toBe(4);
  });
});
