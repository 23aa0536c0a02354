import type { NodeId, System } from '../../sim/index.ts';
import { bufferOf, byteLengthOf, type Bytes } from './buffer.ts';
import { aeronClientProgram, type AeronClientState, type ClientMessageCodec } from './client.ts';
import type { AeronMemberState } from './consensus/state.ts';
import type { MemberOptions } from './consensus/step-context.ts';
import { member } from './member.ts';
import type { ClusterMessage } from './messages.ts';
import type { ClusteredService } from './service.ts';
import { defaultTimings } from './timings.ts';

/** An application for the cluster: a service, and the protocol between the service and its clients. */
export interface Application {
  service(): ClusteredService;
  readonly protocol: ClientMessageCodec;
}

export interface ClusterOptions extends Partial<MemberOptions> {
  readonly members?: number;
  /** Client processes, each with its own session. Users send their requests to one of them. */
  readonly clients?: readonly NodeId[];
  readonly retries?: boolean;
  readonly rejections?: number;
}

export type AeronNodeState = AeronMemberState | AeronClientState;
export const isMember = (state: AeronNodeState): state is AeronMemberState => 'memberId' in state;

export type ClusterSystem = System<AeronNodeState, ClusterMessage, string, string>;

/** The node names of a cluster with `count` members: `m0`, `m1`, … */
export const membersOf = (count: number): readonly NodeId[] =>
  Array.from({ length: count }, (_, id) => `m${id}`);

/** Members `m0`, `m1`, … that run an application, and clients that use it. */
export function clusterSystem(
  { service, protocol }: Application,
  {
    members: count = 3,
    clients = ['client'],
    retries = false,
    timings = defaultTimings,
    rejections,
  }: ClusterOptions = {},
): ClusterSystem {
  const members = membersOf(count);
  return {
    nodes: [...members, ...clients],
    program: (node) =>
      clients.includes(node)
        ? aeronClientProgram({ members, protocol, timings, retries })
        : member({
            members,
            memberId: members.indexOf(node),
            service,
            timings,
            rejections,
            describe: (bytes) => describeMessage(protocol, bytes),
          }),
    readCommand: (text) => text,
  } as ClusterSystem;
}

/**
 * Decodes a message for display. A message that a service offers to the cluster may not be a response, so
 * this falls back to its length.
 */
function describeMessage({ decode }: ClientMessageCodec, bytes: Bytes): string {
  try {
    return decode(bufferOf(bytes), byteLengthOf(bytes)).text;
  } catch {
    return `${byteLengthOf(bytes)} bytes`;
  }
}
