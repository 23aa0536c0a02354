import { execSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const folder = fileURLToPath(new URL('.', import.meta.url));

/**
 * Installs the packages in `src/labs/package.json`, unless they're up to date.
 *
 * @throws Error with a message for the learner
 */
export function installClientPackages(): void {
  const installed = `${folder}node_modules/.package-lock.json`;
  if (existsSync(installed) && statSync(installed).mtimeMs >= statSync(`${folder}package-lock.json`).mtimeMs)
    return;
  console.log('Installing the engines’ client libraries. This happens only once.');
  try {
    execSync('npm ci --no-audit --no-fund --loglevel=error', {
      cwd: folder,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
  } catch (error) {
    const { stderr = '' } = error as { stderr?: Buffer };
    throw new Error(
      `The engines’ client libraries couldn’t be installed. Check your network and run the lab again. npm reported:\n${String(stderr).trim()}`,
    );
  }
}
