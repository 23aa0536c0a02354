import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';

/** Whether the page is about to be printed. True on the server, whose drawing serves readers without JavaScript, too. */
export function useIsPrinting(): boolean {
  const [isPrinting, setPrinting] = useState(typeof window === 'undefined');
  useEffect(() => {
    const print = () => flushSync(() => setPrinting(true));
    addEventListener('beforeprint', print);
    return () => removeEventListener('beforeprint', print);
  }, []);
  return isPrinting;
}
