/** The entry point of a Raft lab server process. Its only argument is a `ServerConfig` as JSON. */
import { appendFileSync, readFileSync } from 'node:fs';
import { deserialize } from 'node:v8';
import * as v from 'valibot';
import { escapeControlCharacters } from '../../lib/text/escape-control.ts';
import type { NodeId } from '../../sim/index.ts';
import { raftServer } from '../../systems/raft/index.ts';
import {
  validateSandboxOutput,
  startSandboxedSolution,
  type CompiledSolution,
  type SandboxedSolutionClient,
} from '../sandboxed-solution.ts';
import { createBatcher } from '../batcher.ts';
import { createLogFeed } from './log-feed.ts';
import { openDurableFile } from './durable-file.ts';
import { countTextLogEntries, textLogMachine } from './text-log-machine.ts';
import { listenForFramedValues, openReconnectingLink, type FramedConnection } from './network.ts';
import {
  hostOutputSchema,
  type ServerToClientMessage,
  type HostInput,
  type HostOutput,
  type RaftServerStatus,
  type ServerInboundMessage,
} from './protocol.ts';
import { createRaftRpcHandlers } from './sandbox-handlers.ts';

export interface ServerConfig {
  readonly self: NodeId;
  readonly ports: Readonly<Record<NodeId, number>>;
  /**
   * The file with the learner's Raft, as a serialized `CompiledSolution`. Without it, the course's Raft runs.
   */
  readonly raft?: string;
  /** Where to append what the learner logs, to a file such as `n1.log`. */
  readonly logFolder?: string;
}

const { self, ports, raft, logFolder } = JSON.parse(process.argv[2]!) as ServerConfig;
const nodes = Object.keys(ports);

/** A server must stop if a write fails or its program throws. */
function fail({ message }: Error): never {
  console.error(message);
  process.exit(1);
}
process.on('uncaughtException', fail);

const { text: disk, file } = await openDurableFile('disk');
const host = raft
  ? await startSandboxedSolution(deserialize(readFileSync(raft)) as CompiledSolution)
  : openReferenceRaft();
process.on('exit', host.end);
const links = new Map(nodes.map((node) => [node, openReconnectingLink(ports[node]!)]));
const clients = new Map<NodeId, FramedConnection>();
const timers = new Map<number, NodeJS.Timeout>();
const feed = createLogFeed();
let log = textLogMachine.initial;
let status: Omit<RaftServerStatus, 'length' | 'isIsolated'> = { isLeader: false, term: 0 };
let isIsolated = false;
/** In characters. A server that logs every message could otherwise fill the disk. */
let logBytesLeft = 10_000_000;

function writeLog(text: string): void {
  if (logFolder === undefined || logBytesLeft < 0) return;
  const line = `${new Date().toISOString()} ${escapeControlCharacters(text)}\n`;
  logBytesLeft -= line.length;
  appendFileSync(
    `${logFolder}/${self}.log`,
    logBytesLeft < 0 ? 'This process has logged 10 MB, so the rest is left out.\n' : line,
  );
}

/** The course's Raft is trusted, so it runs without the sandbox, which is faster. */
function openReferenceRaft(): SandboxedSolutionClient {
  const handlers = createRaftRpcHandlers({
    exports: { createRaftNode: raftServer },
    guarded: (run) => run(),
  });
  return { call: async (method, argument) => handlers[method]!(argument as never), end: () => {} };
}

const submitInput = createBatcher(async (inputs: readonly HostInput[]) => {
  const outputs = validateSandboxOutput(
    v.array(hostOutputSchema),
    await host.call('take', inputs, 'One step takes'),
  );
  for (const output of outputs) await perform(output);
  return inputs;
});

function perform(output: HostOutput): Promise<void> | void {
  switch (output.kind) {
    case 'append':
    case 'replace':
      return file[output.kind](output.text);
    case 'send':
      if (isIsolated) return;
      return links
        .get(output.to)
        ?.send({ kind: 'message', from: self, message: output.message } satisfies ServerInboundMessage);
    case 'reply':
      return clients.get(output.client)?.send(output);
    case 'setTimer': {
      const { timer, ms } = output;
      const fire = () => {
        timers.delete(timer);
        void submitInput({ kind: 'timer', timer });
      };
      timers.set(timer, setTimeout(fire, ms));
      return;
    }
    case 'cancelTimer':
      clearTimeout(timers.get(output.timer));
      timers.delete(output.timer);
      return;
    case 'log':
      return writeLog(output.text);
    case 'error':
      writeLog(output.text);
      return fail(new Error(escapeControlCharacters(output.text)));
    case 'state':
      status = output;
      for (const text of output.texts) log = textLogMachine.apply(log, text).state;
      feed.publish(log);
  }
}

writeLog(`${self} starts`);
await submitInput({ kind: 'start', self, nodes, disk });
await listenForFramedValues(ports[self]!, (value, from) =>
  onMessage(value as ServerInboundMessage, from),
).catch(fail);

function onMessage(value: ServerInboundMessage, from: FramedConnection): void {
  switch (value.kind) {
    case 'request':
      clients.set(value.client, from);
      return void submitInput(value);
    case 'message':
      return void (isIsolated || submitInput(value));
    case 'isolate':
      isIsolated = value.isIsolated;
      return writeLog(`${self} is ${isIsolated ? 'isolated' : 'reconnected'}`);
    case 'follow':
      return feed.follow(from, value.after);
    case 'status': {
      const { isLeader, term, store } = status;
      return from.send({
        kind: 'status',
        isLeader,
        isIsolated,
        term,
        store,
        length: countTextLogEntries(log),
      } satisfies ServerToClientMessage);
    }
  }
}
