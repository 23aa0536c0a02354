import { accessSync, constants, mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { root } from './repo-root.ts';

/**
 * A folder in `.lockstep` for files that a command cannot do without, such as those of the lab's servers. If the disk
 * refuses it, for example because the folder belongs to another user, a temporary one takes its place.
 */
export function workFolder(name: string, inside = `${root}/.lockstep`): string {
  const folder = `${inside}/${name}`;
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
    return folder;
  } catch {
    return `${tmpdir()}/lockstep${inside.replaceAll(/\W+/g, '-')}/${name}`;
  }
}
