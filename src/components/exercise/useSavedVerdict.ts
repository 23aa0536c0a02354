import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { nameOfText, type Graded } from '../../features/progress/graded.ts';
import { lineAfter } from '../../features/course/line-after.ts';
import { onStored } from '../../features/progress/on-stored.ts';
import { isVersion } from '../../features/progress/progress-file.ts';
import { pageJournal, reading } from '../../features/progress/read-progress.ts';
import type { ExerciseSource } from '../../features/exercise/page-data.ts';

/**
 * The saved verdict, and whether the code or the suite has changed since.
 *
 * @param code returns the learner's current text in `file`
 */
export function useSavedVerdict({ id, stub, suite }: ExerciseSource, file: string, code: () => string) {
  const [graded, setGraded] = useState<Graded>();
  useEffect(() => {
    const read = () => setGraded(reading().readGraded(id));
    read();
    return reading().subscribe(read);
  }, [id]);

  const checked = useMemo(() => {
    if (graded?.text === undefined) return undefined;
    const texts = pageJournal()
      .read(`exercise:${id}`, isVersion)
      .map(({ value }) => value.files[file]);
    return [stub, ...texts].find((text) => text !== undefined && nameOfText(text) === graded.text);
  }, [graded, id, stub, file]);

  /** Maps a line of the checked code to its position in the current code. */
  const lineNow = useMemo(() => {
    let to: string | undefined;
    let now = (line: number) => line;
    return (line: number) => {
      if (to !== code()) now = lineAfter(checked ?? code(), (to = code()));
      return now(line);
    };
  }, [checked, code]);

  return {
    graded,
    setGraded,
    /** The code that was checked, if it's still in the history. */
    checked,
    isOfEarlierSuite: graded !== undefined && graded.suite !== suite,
    isOfEarlierText: useSyncExternalStore(
      onStored,
      () => graded?.text !== undefined && nameOfText(code()) !== graded.text,
      () => false,
    ),
    lineNow,
  };
}
