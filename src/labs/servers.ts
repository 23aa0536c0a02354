import { servers, type Engine, type RunEnvironment } from './engine.ts';
import type { Processes, ServerCommand } from './processes.ts';

export const nameOf = (server: number): string => `n${server}`;

/** Where a server runs, and keeps its files. */
export const folderOf = ({ folder }: RunEnvironment, server: number): string => `${folder}/${nameOf(server)}`;

/** The three servers of an engine, as processes. @param commandOf says how to start one of them */
export function openServers(
  site: RunEnvironment,
  processes: Processes,
  commandOf: (server: number) => Pick<ServerCommand, 'command' | 'args'>,
): { start(server: number): void } & Pick<Engine, 'kill' | 'stop'> {
  const running = servers.map((server) =>
    processes.server({ name: nameOf(server), folder: folderOf(site, server), ...commandOf(server) }),
  );
  return {
    start: (server) => running[server - 1]!.start(),
    kill: (server) => running[server - 1]!.kill(),
    async stop() {
      await Promise.all(running.map((each) => each.kill()));
    },
  };
}
