import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { solutionPathInEditor } from '../../grading/verdict/solution-paths.ts';
import type { ExercisePageData } from '../../features/exercise/page-data-types.ts';
import { useSavedCode } from '../progress/History/useSavedCode.ts';

/** Tests run only after typing pauses for this long, so that a half-typed line isn't reported as an error. */
const debounceMs = 150;

/**
 * The learner's solution to an exercise, saved as they type.
 *
 * @param isHydrated true once the page is interactive
 */
export function useEditableSolution({ id, stub }: ExercisePageData, isHydrated: boolean) {
  const file = solutionPathInEditor(id);
  const original = useMemo(() => ({ [file]: stub }), [file, stub]);
  const saved = useSavedCode(`exercise:${id}`, original, isHydrated);
  const { files, open, draft, edition } = saved;
  const code = useCallback(() => files()[file]!, [files, file]);

  const [text, setText] = useState(stub);
  const [isTyping, setIsTyping] = useState(false);
  const [hasTyped, setHasTyped] = useState(false);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => {
    setText(code());
    setIsTyping(false);
    return () => clearTimeout(timer.current);
  }, [edition, code]);

  return {
    file,
    saved,
    /** Returns the current code. */
    code,
    /** The code as of the last pause in typing. */
    text,
    /** Whether the code has been edited since that pause. */
    isTyping,
    /** Whether the code has been edited since the page opened. */
    hasTyped,
    /** Updates `text` without waiting for a pause. */
    settle: useCallback(() => {
      clearTimeout(timer.current);
      setText(code());
      setIsTyping(false);
    }, [code]),
    type: useCallback(
      (text: string) => {
        draft?.type(file, text);
        setIsTyping(true);
        setHasTyped(true);
        clearTimeout(timer.current);
        timer.current = setTimeout(() => {
          setText(text);
          setIsTyping(false);
        }, debounceMs);
      },
      [draft, file],
    ),
    /** Replaces the code. The previous version is kept in the history. */
    adopt: useCallback(
      (text: string, from: 'link' | 'lab') =>
        void open().then((draft) => draft.adopt({ [file]: text }, from)),
      [open, file],
    ),
    reset: useCallback(() => void open().then((draft) => draft.reset()), [open]),
  };
}

export type EditableSolution = ReturnType<typeof useEditableSolution>;
