import type { Effect, Input, Program } from '../../sim/index.ts';
import { canvass, onStatusTimer } from './consensus/canvassing.ts';
import {
  onCanvassPosition,
  onElectionTimer,
  onNewLeadershipTerm,
  onRequestVote,
  onVote,
} from './consensus/election.ts';
import { onCommitPosition, onLog, onReplicationTimer, sendAppendPosition } from './consensus/joining.ts';
import {
  commit,
  onAppendPosition,
  onCatchupPosition,
  onHeartbeatTimer,
  onReplicateLog,
} from './consensus/leading.ts';
import { publish } from './consensus/log-publisher.ts';
import { onIngress, expireSessions, expireServiceTimers } from './consensus/sessions.ts';
import { initialState, start } from './consensus/starting.ts';
import { isLeading, type AeronMemberState } from './consensus/state.ts';
import {
  startTimer,
  addNote,
  updateState,
  type MemberOptions,
  type MemberStepContext,
} from './consensus/step-context.ts';
import { createContainer, type ContainerOptions } from './container.ts';
import type { ClusterMessage } from './messages.ts';

export type MemberProgramOptions = MemberOptions & ContainerOptions & { readonly members: readonly string[] };

/**
 * A member of the cluster: its consensus module, and the container with its service.
 *
 * Read the files of `consensus` in this order. Each one uses only earlier ones. `state` is a member's state,
 * and `step-context` has the helpers for one step. `log-publisher` writes to the log, `sessions` serves
 * clients, and `applying` passes committed entries to the service. A member that has lost its leader returns
 * to `canvassing`. Then it leads (`leading`) or follows (`joining`), which `election` decides. `starting`
 * reads the disk.
 */
export function member(
  options: MemberProgramOptions,
): Program<AeronMemberState, ClusterMessage, never, never> {
  const container = createContainer(options);
  return {
    init: (self) => initialState(self, options.members),
    step(state, input) {
      const effects: Effect<ClusterMessage, never>[] = [];
      const context: MemberStepContext = { state, effects, clock: input.clock, options, container };
      handleInput(context, input);
      commit(context);
      return { state: context.state, effects };
    },
  };
}

function handleInput(context: MemberStepContext, input: Input<ClusterMessage, never>): void {
  switch (input.kind) {
    case 'start':
      start(context, input.disk);
      return;
    case 'timer':
      onTimer(context, input.timer);
      return;
    case 'message':
      onMessage(context, input.from, input.message);
      return;
    case 'request':
      return;
  }
}

function onTimer(context: MemberStepContext, timer: string): void {
  switch (timer) {
    case 'status':
      return onStatusTimer(context);
    case 'election':
      return onElectionTimer(context);
    case 'replication':
      return onReplicationTimer(context);
    case 'leader':
      return onLeaderTimer(context);
    case 'heartbeat':
      return context.state.role === 'leader' ? onHeartbeatTimer(context) : onFollowerHeartbeat(context);
    case 'sessions':
      return expireSessions(context);
    case 'timers':
      return expireServiceTimers(context);
    case 'snapshot':
      return requestSnapshot(context);
  }
}

function onLeaderTimer(context: MemberStepContext): void {
  const { role, electionState } = context.state;
  if (role === 'follower' && electionState === 'CLOSED') canvass(context, 'no message from the leader');
}

function onFollowerHeartbeat(context: MemberStepContext): void {
  if (context.state.electionState !== 'CLOSED') return;
  sendAppendPosition(context);
  startTimer(context, 'heartbeat', context.options.timings.leaderHeartbeatInterval);
}

/** Handles a request that an operator makes with `ClusterTool`. Only the leader accepts it, and appends it to the log. */
function requestSnapshot(context: MemberStepContext): void {
  const { inFlight } = context.state;
  if (!isLeading(context.state)) addNote(context, 'ignores SNAPSHOT: it isn’t the leader');
  else if (inFlight.action !== null) addNote(context, 'ignores SNAPSHOT: SNAPSHOT is in progress');
  else {
    updateState(context, { inFlight: { ...inFlight, action: 'SNAPSHOT' } });
    publish(context, { kind: 'ClusterActionRequest', action: 'SNAPSHOT' });
  }
}

function onMessage(context: MemberStepContext, sender: string, message: ClusterMessage): void {
  const from = context.state.members.indexOf(sender);
  switch (message.kind) {
    case 'CanvassPosition':
      return onCanvassPosition(context, from, message);
    case 'RequestVote':
      return onRequestVote(context, from, message);
    case 'Vote':
      return onVote(context, from, message);
    case 'NewLeadershipTerm':
      return onNewLeadershipTerm(context, from, message);
    case 'AppendPosition':
      return onAppendPosition(context, from, message);
    case 'CommitPosition':
      return onCommitPosition(context, from, message);
    case 'CatchupPosition':
      return onCatchupPosition(context, from, message);
    case 'Log':
      return onLog(context, from, message);
    case 'ReplicateLog':
      return onReplicateLog(context, from, message);
    case 'SessionConnectRequest':
    case 'SessionMessage':
    case 'SessionKeepAlive':
      return onIngress(context, sender, message);
    case 'SessionEvent':
    case 'NewLeaderEvent':
    case 'SessionEgress':
      return;
  }
}
