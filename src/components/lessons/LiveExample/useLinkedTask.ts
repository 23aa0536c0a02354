import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { linkingSentence } from '../../../features/examples/linking-sentence.ts';

interface LinkedTask {
  /** With backticks around code. */
  readonly sentence: string;
  /** Dismisses the task, and puts the link back where it was in the window. */
  readonly goBack: () => void;
}

/** The sentence whose link to `#id` the reader has followed. The browser itself scrolls to the example. */
export function useLinkedTask(id: string | undefined): LinkedTask | undefined {
  const [task, setTask] = useState<LinkedTask>();
  useEffect(() => {
    function onClick({ target }: MouseEvent) {
      const link = target instanceof Element ? target.closest('a') : null;
      if (!id || link?.getAttribute('href') !== `#${id}`) return;
      const { top } = link.getBoundingClientRect();
      const goBack = () => {
        flushSync(() => setTask(undefined));
        link.focus({ preventScroll: true });
        scrollBy(0, link.getBoundingClientRect().top - top);
      };
      setTask({ sentence: linkingSentence(link), goBack });
    }
    document.addEventListener('click', onClick);
    return () => document.removeEventListener('click', onClick);
  }, [id]);
  return task;
}
