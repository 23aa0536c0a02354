export {
  bufferOf,
  bytesOf,
  ExpandableArrayBuffer,
  type Bytes,
  type DirectBuffer,
  type MutableDirectBuffer,
} from './buffer.ts';
export {
  ADMIN_ACTION,
  BACK_PRESSURED,
  CLOSED,
  MOCKED_OFFER,
  NOT_CONNECTED,
  type ClientSession,
  type CloseReason,
  type Cluster,
  type ClusteredService,
  type ExclusivePublication,
  type FragmentHandler,
  type IdleStrategy,
  type Image,
  type Role,
  type TimeUnit,
} from './service.ts';
export type { AeronCluster, EgressListener } from './client-library.ts';
export { clusterSystem, type Application, type ClusterOptions } from './cluster.ts';
export { defaultTimings, type Timings } from './timings.ts';
export { createSingleMember, type SingleMember } from './single-member.ts';
export { clusterInvariants } from './invariants.ts';
export type { ClusterMessage } from './messages.ts';
export type { LogEvent } from './log.ts';
