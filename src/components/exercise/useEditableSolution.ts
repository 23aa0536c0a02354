import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { solutionPathInEditor } from '../../grading/verdict/solution-paths.ts';
import type { ExercisePageData } from '../../features/exercise/page-data-types.ts';
import { editEndsInWord } from '../editor/minimalChange.ts';
import { useSavedCode } from '../progress/History/useSavedCode.ts';

/** Results change only after typing pauses for this long, so that a half-typed line isn't reported as an error. */
const debounceMs = 150;
/** Edits this close together come from a key that's held down. Grading each one would start a worker for nothing. */
const keyRepeatMs = 50;

/**
 * The learner's solution to an exercise, saved as they type.
 *
 * @param isHydrated true once the page is interactive
 */
export function useEditableSolution({ id, stub }: ExercisePageData, isHydrated: boolean) {
  const file = solutionPathInEditor(id);
  const original = useMemo(() => ({ [file]: stub }), [file, stub]);
  const saved = useSavedCode(`exercise:${id}`, original, isHydrated);
  const { currentFiles, loadDraft, draft, edition } = saved;
  const code = useCallback(() => currentFiles()[file]!, [currentFiles, file]);

  const [text, setText] = useState(stub);
  const [isTyping, setIsTyping] = useState(false);
  const [hasTyped, setHasTyped] = useState(false);
  const [earlyText, setEarlyText] = useState<string>();
  const lastEditAt = useRef(-Infinity);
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
    /** The current code, or undefined while more typing is likely. It can be ahead of `text`. */
    textToGrade: isTyping ? earlyText : text,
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
        const isKeyHeld = performance.now() - lastEditAt.current < keyRepeatMs;
        lastEditAt.current = performance.now();
        setEarlyText(isKeyHeld || editEndsInWord(code(), text) ? undefined : text);
        draft?.type(file, text);
        setIsTyping(true);
        setHasTyped(true);
        clearTimeout(timer.current);
        timer.current = setTimeout(() => {
          setText(text);
          setIsTyping(false);
        }, debounceMs);
      },
      [draft, file, code],
    ),
    /** Replaces the code. The previous version is kept in the history. */
    adopt: useCallback(
      (text: string, from: 'link' | 'lab') =>
        void loadDraft().then((draft) => draft.adopt({ [file]: text }, from)),
      [loadDraft, file],
    ),
    reset: useCallback(() => void loadDraft().then((draft) => draft.reset()), [loadDraft]),
  };
}

export type EditableSolution = ReturnType<typeof useEditableSolution>;
