import type { NodeId } from '../../sim/index.ts';
import type { ServerName } from './incident.ts';

/** The cluster lives for so many seconds between two decisions. */
export const roundSeconds = 10;
export const rounds = 8;
/** A customer's page gives up after so many milliseconds. */
export const clientTimeout = 1_000;

/** Whether a customer has paid, still waits for an answer, or has given up. */
export type Payment = 'paid' | 'waits' | 'lost';

/** What happened in one second of the night. */
export interface Second {
  /** In the order in which they began. */
  readonly payments: readonly Payment[];
  /** The server that a customer’s page asks first. */
  readonly asked: ServerName;
  readonly servers: Readonly<Record<ServerName, ServerSecond>>;
}

export interface ServerSecond {
  readonly isUp: boolean;
  /** The server that it takes for the leader, or itself. */
  readonly follows: NodeId | null;
  readonly term: number;
  /** How many committed entries its log does not have. */
  readonly lacks: number;
  /** How long its latest sync took, in milliseconds. */
  readonly sync: number;
  /** The servers that it does not reach. */
  readonly unreached: readonly NodeId[];
}

export interface Life {
  readonly seconds: readonly Second[];
  /** Two words for the states of all servers and the decisions so far. Different words mean that one of these differs. */
  readonly state: string;
}

export const countOf = (payment: Payment, seconds: readonly Second[]): number =>
  seconds.flatMap(({ payments }) => payments).filter((each) => each === payment).length;
export const lostIn = (seconds: readonly Second[]): number => countOf('lost', seconds);
