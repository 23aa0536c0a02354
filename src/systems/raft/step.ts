import type { StateMachine } from '../voting/index.ts';
import type { Input, NodeId, Program } from '../../sim/index.ts';
import { onElectionTimeout, onTimeoutNow, onVoteReply } from './candidate.ts';
import { restore } from './disk.ts';
import { becomeFollower, onAppendEntries, onInstallSnapshot } from './follower.ts';
import { onReplicationReply, onHeartbeatTimeout } from './leader.ts';
import { resolveOptions, type RaftOptions } from './options.ts';
import { onRequest } from './requests.ts';
import { mutableServerCopy, isServerUnchanged, newServer } from './server.ts';
import type { StepContext } from './step-context.ts';
import type { AdminCommand, Message, Reply, Server } from './types.ts';
import { onPreVote, onRequestVote } from './voter.ts';

export type RaftServer<State, Command> = Program<
  Server<State, Command>,
  Message<State, Command>,
  Command | AdminCommand,
  Reply
>;

/** A server of a Raft cluster that replicates a state machine. */
export function raftServer<State, Command>(
  machine: StateMachine<State, Command, unknown>,
  options: RaftOptions<Command> = {},
): RaftServer<State, Command> {
  const raft = resolveOptions(machine, options);
  return {
    init: (self, nodes) => newServer(self, options.members ?? nodes, machine.initial),
    step(before, input) {
      if (input.kind === 'start')
        return { state: restore(before, input.disk), effects: [raft.electionTimer] };
      const context: StepContext<State, Command> = {
        raft,
        server: mutableServerCopy(before),
        effects: [],
        clock: input.clock,
      };
      handle(context, input);
      const after = isServerUnchanged(before, context.server) ? before : context.server;
      return { state: after, effects: raft.rules.persistFirst(before, after, context.effects) };
    },
  };
}

type RuntimeInput<State, Command> = Exclude<
  Input<Message<State, Command>, Command | AdminCommand>,
  { readonly kind: 'start' }
>;

function handle<State, Command>(
  context: StepContext<State, Command>,
  input: RuntimeInput<State, Command>,
): void {
  switch (input.kind) {
    case 'message':
      return onMessage(context, input.from, input.message);
    case 'request':
      return onRequest(context, input);
    case 'timer':
      if (input.timer === 'election') onElectionTimeout(context);
      if (input.timer === 'heartbeat') onHeartbeatTimeout(context);
      return;
    default:
      input satisfies never;
  }
}

/**
 * The second rule for all servers (Figure 2): a server that sees a newer term becomes a follower in that
 * term. A pre-vote is the exception, because its term hasn't started.
 */
function onMessage<State, Command>(
  context: StepContext<State, Command>,
  from: NodeId,
  message: Message<State, Command>,
): void {
  const isNewer = message.term > context.server.currentTerm && message.kind !== 'PreVote';
  if (isNewer) becomeFollower(context, message.term, null);
  switch (message.kind) {
    case 'RequestVote':
      return onRequestVote(context, from, message);
    case 'PreVote':
      return onPreVote(context, from, message);
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return onVoteReply(context, from, message);
    case 'AppendEntries':
      return onAppendEntries(context, from, message);
    case 'InstallSnapshot':
      return onInstallSnapshot(context, from, message);
    case 'AppendEntriesReply':
      return onReplicationReply(context, from, message);
    case 'InstallSnapshotReply':
      return onReplicationReply(context, from, { ...message, success: true });
    case 'TimeoutNow':
      return onTimeoutNow(context, message.term);
    default:
      message satisfies never;
  }
}
