import { existsSync, writeFileSync } from 'node:fs';

/**
 * Saves a text in a new file beside an exercise's file. It never overwrites anything.
 *
 * @param path of the exercise's file
 * @returns the path of the new file
 */
export function saveBeside(path: string, text: string, now = new Date()): string {
  const name = `${path.replace(/\.\w+$/, '')}.saved-${now.toISOString().replace(/[:.]/g, '-')}`;
  let saved = `${name}.txt`;
  for (let copy = 2; existsSync(saved); copy++) saved = `${name}-${copy}.txt`;
  writeFileSync(saved, text, { flag: 'wx' });
  return saved;
}
