import { serverNumbers, type LogEngine, type RunEnvironment } from './engine-interface.ts';
import type { ProcessSupervisor, ServerLaunchSpec } from './process-supervisor.ts';

export const serverName = (server: number): string => `n${server}`;

/** A server's working directory. */
export const serverFolder = ({ folder }: RunEnvironment, server: number): string =>
  `${folder}/${serverName(server)}`;

/**
 * Manages an engine's three server processes.
 *
 * @param commandOf returns the command that starts a server
 */
export function createServerGroup(
  environment: RunEnvironment,
  processes: ProcessSupervisor,
  commandOf: (server: number) => Pick<ServerLaunchSpec, 'command' | 'args'>,
): { start(server: number): void } & Pick<LogEngine, 'kill' | 'stop'> {
  const running = serverNumbers.map((server) =>
    processes.server({
      name: serverName(server),
      folder: serverFolder(environment, server),
      ...commandOf(server),
    }),
  );
  return {
    start: (server) => running[server - 1]!.start(),
    kill: (server) => running[server - 1]!.kill(),
    async stop() {
      await Promise.all(running.map((each) => each.kill()));
    },
  };
}
