/** A server of the lab, in a process of its own. Its only argument is a `ServerPlan` as JSON. */
import { readFileSync } from 'node:fs';
import { deserialize } from 'node:v8';
import * as v from 'valibot';
import type { NodeId } from '../../sim/index.ts';
import { raftServer } from '../../systems/raft/index.ts';
import { expected, openAnswer, type CompiledAnswer, type RunningAnswer } from '../sandboxed-solution.ts';
import { inBatches } from '../batches.ts';
import { createFeed } from './feed.ts';
import { openFile } from './file.ts';
import { lengthOf, textLogMachine } from './log.ts';
import { listen, openLink, type Connection } from './network.ts';
import { hostOutput, type FromServer, type HostInput, type HostOutput, type ToServer } from './protocol.ts';
import { raftOrders } from './raft.ts';

export interface ServerPlan {
  readonly self: NodeId;
  readonly ports: Readonly<Record<NodeId, number>>;
  /** The file with the learner’s Raft, a `CompiledAnswer` that is serialized. Without it, the course’s runs. */
  readonly raft?: string;
}

const { self, ports, raft } = JSON.parse(process.argv[2]!) as ServerPlan;
const nodes = Object.keys(ports);

/** A server that cannot write, or whose program throws, must not continue. */
function fail({ message }: Error): never {
  console.error(message);
  process.exit(1);
}
process.on('uncaughtException', fail);

const { text: disk, file } = await openFile('disk');
const host = raft ? await openAnswer(deserialize(readFileSync(raft)) as CompiledAnswer) : ofCourse();
process.on('exit', host.end);
const links = new Map(nodes.map((node) => [node, openLink(ports[node]!)]));
const clients = new Map<NodeId, Connection>();
const timers = new Map<number, NodeJS.Timeout>();
const feed = createFeed();
let log = textLogMachine.initial;
let status = { leads: false, term: 0 };

/** The course’s Raft needs no sandbox, and so is faster. */
function ofCourse(): RunningAnswer {
  const orders = raftOrders({ exports: { createRaftNode: raftServer }, guarded: (run) => run() });
  return { ask: async (order, given) => orders[order]!(given as never), end: () => {} };
}

const give = inBatches(async (inputs: readonly HostInput[]) => {
  const outputs = expected(v.array(hostOutput), await host.ask('take', inputs, 'One step takes'));
  for (const output of outputs) await carryOut(output);
  return inputs;
});

function carryOut(output: HostOutput): Promise<void> | void {
  switch (output.kind) {
    case 'append':
    case 'replace':
      return file[output.kind](output.text);
    case 'send':
      return links
        .get(output.to)
        ?.send({ kind: 'message', from: self, message: output.message } satisfies ToServer);
    case 'reply':
      return clients.get(output.client)?.send(output);
    case 'setTimer': {
      const { timer, ms } = output;
      const fire = () => {
        timers.delete(timer);
        void give({ kind: 'timer', timer });
      };
      timers.set(timer, setTimeout(fire, ms));
      return;
    }
    case 'cancelTimer':
      clearTimeout(timers.get(output.timer));
      timers.delete(output.timer);
      return;
    case 'state':
      status = output;
      for (const text of output.texts) log = textLogMachine.apply(log, text).state;
      feed.publish(log);
  }
}

await give({ kind: 'start', self, nodes, disk });
await listen(ports[self]!, (value, from) => onMessage(value as ToServer, from)).catch(fail);

function onMessage(value: ToServer, from: Connection): void {
  switch (value.kind) {
    case 'request':
      clients.set(value.client, from);
      return void give(value);
    case 'message':
      return void give(value);
    case 'follow':
      return feed.follow(from, value.after);
    case 'status': {
      const { leads, term } = status;
      return from.send({ kind: 'status', leads, term, length: lengthOf(log) } satisfies FromServer);
    }
  }
}
