import { serverNumbers, type LogEngine, type LabLogEntry, type LogEntryHandler } from './engine-interface.ts';

/** An in-memory engine for tests. It acknowledges entries while at least two of its three servers are up. */
export function memoryEngine() {
  const log: LabLogEntry[] = [];
  const followers: LogEntryHandler[] = [];
  const running = new Set(serverNumbers);
  let leader = 2;
  /** How many of the next acknowledgments to drop. */
  let acksToDrop = 0;
  const engine: LogEngine = {
    async start(server) {
      if (server !== undefined) running.add(server);
    },
    async append(entry) {
      await new Promise(setImmediate);
      if (running.size < 2) throw new Error('no majority');
      const position = log.push(entry);
      for (const onEntry of followers) onEntry(position, entry);
      if (acksToDrop > 0) {
        acksToDrop -= 1;
        throw new Error('no answer');
      }
    },
    async leader() {
      if (running.size < 2) return null;
      if (!running.has(leader)) leader = [...running][0]!;
      return leader;
    },
    async kill(server) {
      running.delete(server);
    },
    async stop() {},
  };
  return {
    engine,
    follow: (onEntry: LogEntryHandler) => void followers.push(onEntry),
    dropAcks: (count: number) => void (acksToDrop = count),
  };
}
