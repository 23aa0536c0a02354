import { existsSync, writeFileSync } from 'node:fs';

/**
 * Writes a timestamped backup file next to an exercise's file. Never overwrites an existing file.
 *
 * @param path the exercise's file
 * @returns the path of the backup
 */
export function writeExerciseBackup(path: string, text: string, now = new Date()): string {
  const name = `${path.replace(/\.\w+$/, '')}.saved-${now.toISOString().replace(/[:.]/g, '-')}`;
  let saved = `${name}.txt`;
  for (let copy = 2; existsSync(saved); copy++) saved = `${name}-${copy}.txt`;
  writeFileSync(saved, text, { flag: 'wx' });
  return saved;
}
