import { describe, expect, it } from 'vitest';
import { standardRules } from '../index.ts';
import type { Hunt } from './hunt.ts';
import { huntNamed } from './hunts.ts';
import { createHuntTests } from './run-hunt.ts';

/** The first problem with a solution, with the link to the lab shortened. */
function problemOf(text: string, hunt: Hunt = huntNamed('lighthouse')) {
  for (const find of Object.values(createHuntTests(hunt, text).tests)) {
    const problem = find();
    if (problem) return { ...problem, message: problem.message.replace(/\/lab\/#\S+$/, '/lab/#…') };
  }
  return undefined;
}

const solution = 'fire election of n1\nat 5ms fire election of n3\nat 12ms crash n2\nrestart n2\nuntil 1s';

/** A request from c1 is retried after four other clients have evicted its session. */
const tooManyClients = `fire election of n1
at 50ms lose message 1 from n1 to c1
client c1 sends add x 1 to n1
at 80ms client c2 sends add y 1 to n1
client c3 sends add y 1 to n1
client c4 sends add y 1 to n1
client c5 sends add y 1 to n1
until 1s`;

describe('a solution is accepted', () => {
  it('if only the cluster with the bug violates a guarantee', () => {
    expect(problemOf(solution)).toBeUndefined();
    expect(problemOf(`system hunt-lighthouse\nnodes n1 n2 n3\n${solution}`)).toBeUndefined();
  });
});

describe('a solution is rejected', () => {
  it.each([
    ['is empty', ' \n', undefined, /^This file is empty\. Reset restores the starter code\.$/],
    [
      'has typing errors',
      `crsh n1\n${solution}\ncut n1`,
      1,
      /^“crsh” is not a command\. .*\nLine 7: “cut n1” is not/,
    ],
    [
      'crashes a server that does not exist',
      `${solution}\ncrash n9`,
      6,
      /^There is no node n9\. The nodes are/,
    ],
    [
      'cuts off a server that does not exist',
      `${solution}\ncut n1 -> n9`,
      6,
      /^There is no server n9, and no client/,
    ],
    ['sends an invalid command', 'client c1 sends hello to n1', 1, /^“hello” is not a command\./],
    ['is about another cluster', `system raft\n${solution}`, 1, /Write: system hunt-lighthouse$/],
    ['has other servers', `nodes n1 n2 n3 n4\n${solution}`, 1, /^This cluster has the servers n1, n2, n3\./],
    ['never ends', 'fire election of n1', undefined, /^This run would never end, .* Write: until 1s$/],
    ['is too long', 'until 11s', 1, /^This run is too long\./],
    [
      'has too many commands',
      `${'crash n1\n'.repeat(61)}until 1s`,
      undefined,
      /^This scenario has 61 commands/,
    ],
    [
      'has too many events',
      'clock of n1 runs 100000% fast\nuntil 10s',
      undefined,
      /^This run is too large: 5000/,
    ],
  ])('if it %s', (_name, text, line, message) => {
    expect(problemOf(text)).toEqual({
      ...(line !== undefined && { line }),
      message: expect.stringMatching(message),
    });
  });

  it('if the cluster keeps every guarantee, and the message summarizes the run', () => {
    expect(problemOf('crash n1\nat 10ms restart n1\nuntil 100ms')?.message).toBe(
      'No guarantee was violated in 100 ms. No leader was elected.\nOpen in the cluster lab: /lab/#…',
    );
    const partitioned = `fire election of n1
at 100ms partition n1 | n2 n3
client c1 sends set x 1 to n1
at 300ms fire election of n2
at 400ms heal everything
until 1s`;
    expect(problemOf(partitioned, huntNamed('warehouse'))?.message).toMatch(
      /^No guarantee was violated in 1000 ms\. n1 was leader from \d+ ms and n2 from \d+ ms\. At \d+ ms n1 lost an entry\.\n/,
    );
  });

  it('if a majority is down, which violates no guarantee', () => {
    expect(problemOf('crash n1\ncrash n3\nuntil 1s')?.message).toContain(
      'At the end, n1 and n3 are down. No cluster can respond without a majority, so that isn’t a bug. Restart a server.',
    );
  });

  it('if a correct cluster violates a guarantee, too', () => {
    expect(problemOf(tooManyClients)?.message).toMatch(
      /^This scenario also violates a guarantee on a correct cluster\. Linearizability: c1’s “add x 1” .* your scenario has 5\. Use fewer clients\.\nOpen in/,
    );
  });

  it('if the checker can’t decide whether the cluster violates a guarantee, and the message says what would help', () => {
    // A single server appends, commits and compacts in one step, so the checker never sees its log. With the
    // bug, a read adds 1.
    const rules = {
      applyOnce(machine, before, entry, maxSessions) {
        const applied = standardRules.applyOnce(machine, before, entry, maxSessions);
        const isRead = String(entry.command).startsWith('get');
        const add = `add x 1` as typeof entry.command;
        return isRead ? { ...applied, machine: machine.apply(applied.machine, add).state } : applied;
      },
    } satisfies Hunt['bug']['rules'];
    const unseen: Hunt = {
      ...huntNamed('lighthouse'),
      cluster: { servers: ['n1'], snapshotAfter: 1, reads: 'log', maxSessions: 20 },
      bug: { name: 'counts its reads', rules },
    };
    const requests = (count: number, command: (index: number) => string) =>
      Array.from({ length: count }, (_, index) => `client c${index} sends ${command(index)} to n1`).join(
        '\n',
      );
    const concurrentRequests = `at 400ms ${requests(12, (index) => `set x ${index * 10}`)}\nat 500ms ${requests(2, () => 'get x')}\nuntil 1s`;
    expect(problemOf(concurrentRequests, unseen)?.message).toMatch(
      /^The checker couldn’t decide whether this cluster violates a guarantee\. .* Send fewer concurrent commands.*\nOpen in/,
    );
  });

  it('if only a correct cluster violates a guarantee', () => {
    const rules = {
      applyOnce: (...[machine, before, entry]) => standardRules.applyOnce(machine, before, entry, 1_000),
    } satisfies Hunt['bug']['rules'];
    const harmless = { ...huntNamed('lighthouse'), bug: { name: 'remembers more clients', rules } };
    expect(problemOf(tooManyClients, harmless)?.message).toMatch(
      /^This scenario violates a guarantee only on the correct cluster, not on the buggy one\. Linearizability: /,
    );
  });
});

describe('a stub', () => {
  const stub = '# The task.\nsystem hunt-lighthouse\n\n# To do: write it\n\nuntil 1s\n';

  it('is to do until a command is written', () => {
    const todoIn = (text: string) => createHuntTests(huntNamed('lighthouse'), text).todo;
    expect(todoIn(stub)).toBe('write it');
    expect(todoIn(`${stub}crash n1`)).toBeUndefined();
    expect(todoIn('until 1s')).toBeUndefined();
  });
});

it('reports a syntax error in a scenario that has no command yet', () => {
  const { todo, tests } = createHuntTests(huntNamed('warehouse'), '# To do: find it\nuntil soon');
  expect(todo).toBeUndefined();
  expect(tests.buggyCluster()).toMatchObject({ line: 2 });
});
