import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';

/** Whether the page is about to be printed. True on the server, whose drawing serves readers without JavaScript, too. */
export function usePaper(): boolean {
  const [isOnPaper, setOnPaper] = useState(typeof window === 'undefined');
  useEffect(() => {
    const print = () => flushSync(() => setOnPaper(true));
    addEventListener('beforeprint', print);
    return () => removeEventListener('beforeprint', print);
  }, []);
  return isOnPaper;
}
