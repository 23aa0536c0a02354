import type { NodeId } from '../../sim/index.ts';
import type { ServerName } from './incident.ts';

/** Simulated seconds between two decisions. */
export const roundSeconds = 10;
export const roundCount = 8;
/** A payment fails after this many milliseconds. */
export const clientTimeoutMs = 1_000;

/** Whether a payment succeeded, is pending, or timed out. */
export type PaymentStatus = 'paid' | 'waits' | 'lost';

/** One second of a simulated incident. */
export interface IncidentSample {
  /** In the order in which they began. */
  readonly payments: readonly PaymentStatus[];
  /** The server that clients try first. */
  readonly asked: ServerName;
  readonly servers: Readonly<Record<ServerName, ServerSample>>;
}

export interface ServerSample {
  readonly isUp: boolean;
  /** The leader that it recognizes, which can be itself. */
  readonly follows: NodeId | null;
  readonly term: number;
  /** How many committed entries its log does not have. */
  readonly lacks: number;
  /** How long its latest sync took, in milliseconds. */
  readonly sync: number;
  /** The servers that it can't reach. */
  readonly unreached: readonly NodeId[];
}

export interface IncidentRun {
  readonly seconds: readonly IncidentSample[];
  /** A two-word checksum of all server states and the decisions so far, for players to compare. */
  readonly state: string;
}

export const countPayments = (payment: PaymentStatus, seconds: readonly IncidentSample[]): number =>
  seconds.flatMap(({ payments }) => payments).filter((each) => each === payment).length;
export const countFailedPayments = (seconds: readonly IncidentSample[]): number =>
  countPayments('lost', seconds);
