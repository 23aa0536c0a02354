import type { OpenedProgressFile } from '../../features/course/core-results.ts';
import { fileSizeProblem } from '../../features/progress/progress-file.ts';

/** Reads a file that the user has chosen or dropped. Never rejects. */
export async function openProgressFile(file: File): Promise<OpenedProgressFile> {
  const fileName = file.name;
  const problem = fileSizeProblem(file.size);
  if (problem !== undefined) return { fileName, problem };
  return file.text().then(
    (text) => ({ fileName, text }),
    () => ({ fileName, problem: 'The browser couldn’t read the file. Try selecting it again.' }),
  );
}
