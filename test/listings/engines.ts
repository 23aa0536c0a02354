import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { findPrerequisite, type Prerequisite } from '../../src/labs/prerequisites.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

export const execute = promisify(execFile);

/** Where Kafka and etcd keep their files during a test. */
export const runsFolder = `${repoRoot}/.lockstep/listings`;

/**
 * The path of an engine or one of its tools.
 *
 * @throws Error if it isn't installed, because a skipped test would look like a tested listing
 */
export function enginePath(engine: Omit<Prerequisite, 'installCommands'>): string {
  const path = findPrerequisite(engine);
  if (path !== undefined) return path;
  throw new Error(
    `These tests need ${engine.name}, which wasn’t found. On Debian, run .ci/engines as root. Elsewhere, install it and set ${engine.variable}.`,
  );
}
