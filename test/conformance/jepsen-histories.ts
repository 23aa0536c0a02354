/** Runs our linearizability checker on the Jepsen histories of etcd that Porcupine's own tests use. */
import { join } from 'node:path';
import { readText } from '../../src/lib/node/read-text.ts';
import { checkLinearizable, type Operation } from '../../src/sim/index.ts';
import {
  isRead,
  keyOf,
  keyValueStore,
  type KeyValueCommand,
  type KeyValueOutput,
} from '../../src/systems/raft/key-value.ts';
import type { ConformanceCheck } from './check.ts';
import { goModuleFolder } from './go-process.ts';
import { verdictOf } from './porcupine.ts';

const historyCount = 102;

type RegisterOperation = Operation<KeyValueCommand, KeyValueOutput>;

/** Parses lines such as `INFO jepsen.util - 3 :ok :cas [1 2]`, which all refer to one register. */
function readHistory(file: string): RegisterOperation[] {
  const history: RegisterOperation[] = [];
  const pending = new Map<string, number>();
  for (const [order, line] of readText(file).trim().split('\n').entries()) {
    const [, client, type, verb, value] =
      /- (\d+)\s+:(invoke|ok|fail|info)\s+:(read|write|cas)\s+\[?([^\]]+)/.exec(line) ?? [];
    if (!client) throw new Error(`${file}:${order + 1} is not a Jepsen operation: ${line}`);
    if (value === ':timed-out') continue;
    const instant = { at: order, order };
    if (type === 'invoke') {
      const command = verb === 'read' ? 'get x' : `${verb === 'cas' ? 'cas' : 'set'} x ${value}`;
      pending.set(client, history.length);
      history.push({ client, command: command as KeyValueCommand, invocation: instant, response: null });
    } else {
      const reply = verb === 'cas' ? type === 'ok' : value === 'nil' ? null : Number(value);
      const index = pending.get(client)!;
      history[index] = { ...history[index]!, response: { ...instant, reply } };
    }
  }
  return history;
}

export const jepsenHistories: ConformanceCheck = {
  title: 'Our checker on the Jepsen histories in Porcupine’s tests',
  minCounts: {},
  *run() {
    const folder = goModuleFolder('github.com/anishathalye/porcupine');
    const tests = join(folder, 'porcupine_test.go');
    const cases = [...readText(tests).matchAll(/^\s*checkJepsen\(t, (\d+), (true|false)\)/gm)];
    if (cases.length !== historyCount)
      throw new Error(
        `Expected ${historyCount} checkJepsen calls in ${tests}, but found ${cases.length}. If Porcupine was upgraded, update jepsen-histories.ts.`,
      );
    for (const [, number, isLinearizable] of cases) {
      const file = join(folder, `test_data/jepsen/etcd_${number!.padStart(3, '0')}.log`);
      const expected = isLinearizable === 'true' ? 'linearizable' : 'not linearizable';
      const actual = verdictOf(
        checkLinearizable({ machine: keyValueStore, keyOf, isRead }, readHistory(file)),
      );
      yield {
        counts: [actual],
        failure: actual === expected ? undefined : `${file} is ${expected}, but our checker says ${actual}.`,
      };
    }
  },
};
