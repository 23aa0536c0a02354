import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { editorPath } from '../../grading/verdict/answer-file.ts';
import type { ExerciseSource } from '../../features/exercise/page-data.ts';
import { useSavedCode } from '../progress/History/useSavedCode.ts';

/** Half a line is no mistake, so nothing judges the text before the typing pauses this long, in milliseconds. */
const pause = 150;

/** The learner's text, and what can be done with it. @param near true once the page is interactive */
export function useAnswer({ id, stub }: ExerciseSource, near: boolean) {
  const file = editorPath(id);
  const original = useMemo(() => ({ [file]: stub }), [file, stub]);
  const saved = useSavedCode(`exercise:${id}`, original, near);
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
    /** The text as it is now. */
    code,
    /** The text as it was when the typing paused last. */
    text,
    /** Whether a key was pressed since. */
    isTyping,
    /** Whether a key was pressed since the page was opened. */
    hasTyped,
    /** Does not wait for a pause. */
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
        }, pause);
      },
      [draft, file],
    ),
    /** Replaces the learner's text, which goes into the history. */
    adopt: useCallback(
      (text: string, from: 'link' | 'lab') =>
        void open().then((draft) => draft.adopt({ [file]: text }, from)),
      [open, file],
    ),
    reset: useCallback(() => void open().then((draft) => draft.reset()), [open]),
  };
}

export type Answer = ReturnType<typeof useAnswer>;
