import type { Processes } from './processes.ts';

/** The three servers are numbered 1, 2 and 3, and called n1, n2 and n3. */
export const servers: readonly number[] = [1, 2, 3];

/** One command in the log. The client chooses its id, and keeps it when it sends the command again. */
export interface Entry {
  readonly id: number;
  readonly command: unknown;
}

/** A replicated log on three servers. An engine is a file in `engines/` that exports `open` and `subscribe`. */
export interface Engine {
  /**
   * Starts the three servers with an empty log, and waits for a leader. With a number, it starts this server again
   * after `kill`, and waits until it has everything that the others have. Several may be started again at once.
   */
  start(server?: number): Promise<void>;
  /**
   * Resolves when the log has acknowledged the entry. Rejects when nobody knows whether the log has it: the caller
   * sends it again, with the same id. While there is no leader, it may wait for one, but not longer than 30 seconds.
   */
  append(entry: Entry): Promise<void>;
  /** The server that leads the log, or null while none does. */
  leader(): Promise<number | null>;
  /** Kills a server with SIGKILL, and resolves when it is dead. */
  kill(server: number): Promise<void>;
  /** Ends everything that the engine has started. */
  stop(): Promise<void>;
}

/** Where a run happens. It is plain data, because the replicas are processes of their own. */
export interface RunEnvironment {
  /** An empty folder for all files of the run. */
  readonly folder: string;
  /** The first of 30 free ports, ten for each server. See `portOf`. */
  readonly firstPort: number;
}

/** The port of a server for one purpose, which is a number from 0 to 9. */
export const portOf = ({ firstPort }: RunEnvironment, server: number, purpose = 0): number =>
  firstPort + 10 * (server - 1) + purpose;

export type Open = (site: RunEnvironment, processes: Processes) => Engine;

/**
 * Runs in the process of a replica. It calls `onEntry` for every entry of the log, from the first one, and resolves
 * when it follows the log. Positions rise, but may have gaps. After a reconnect, it may repeat entries. It need not
 * wait for the result of `onEntry`, the outcome of the command.
 *
 * Replica 1 reads from server 1, as long as that server lives. Later it may read from any other.
 */
export type Subscribe = (site: RunEnvironment, replica: number, onEntry: OnEntry) => Promise<void>;

export type OnEntry = (position: number, entry: Entry) => Promise<string>;

export interface EngineModule {
  readonly open: Open;
  readonly subscribe: Subscribe;
}
