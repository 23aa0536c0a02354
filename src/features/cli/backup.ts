import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/**
 * Writes a timestamped backup file next to an exercise's file. Never overwrites an existing file.
 *
 * @param path the exercise's file
 * @param content by default, the file's exact bytes
 * @returns the path of the backup
 */
export function writeExerciseBackup(path: string, content: string | Buffer = readFileSync(path)): string {
  const name = `${path.replace(/\.\w+$/, '')}.saved-${new Date().toISOString().replace(/[:.]/g, '-')}`;
  let saved = `${name}.txt`;
  for (let copy = 2; existsSync(saved); copy++) saved = `${name}-${copy}.txt`;
  writeFileSync(saved, content, { flag: 'wx' });
  return saved;
}
