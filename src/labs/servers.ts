import { servers, type LogEngine, type RunEnvironment } from './engine.ts';
import type { Processes, ServerCommand } from './processes.ts';

export const nameOf = (server: number): string => `n${server}`;

/** A server's working directory. */
export const folderOf = ({ folder }: RunEnvironment, server: number): string => `${folder}/${nameOf(server)}`;

/**
 * Manages an engine's three server processes.
 *
 * @param commandOf returns the command that starts a server
 */
export function openServers(
  environment: RunEnvironment,
  processes: Processes,
  commandOf: (server: number) => Pick<ServerCommand, 'command' | 'args'>,
): { start(server: number): void } & Pick<LogEngine, 'kill' | 'stop'> {
  const running = servers.map((server) =>
    processes.server({ name: nameOf(server), folder: folderOf(environment, server), ...commandOf(server) }),
  );
  return {
    start: (server) => running[server - 1]!.start(),
    kill: (server) => running[server - 1]!.kill(),
    async stop() {
      await Promise.all(running.map((each) => each.kill()));
    },
  };
}
