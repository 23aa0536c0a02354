import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';

/**
 * Whether the page is about to be printed. Always true on the server, because readers without JavaScript get
 * the print version too.
 */
export function useIsPrinting(): boolean {
  const [isPrinting, setPrinting] = useState(typeof window === 'undefined');
  useEffect(() => {
    const print = () => flushSync(() => setPrinting(true));
    addEventListener('beforeprint', print);
    return () => removeEventListener('beforeprint', print);
  }, []);
  return isPrinting;
}
