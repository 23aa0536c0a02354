import { useEffect, useState } from 'react';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';

/**
 * Announces where the reader is, once they stop moving: with a key held down, a screen reader would get a sentence at
 * every step.
 */
export function Announcer({ sentence }: { readonly sentence: string }) {
  const [said, setSaid] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setSaid(sentence), 350);
    return () => clearTimeout(timer);
  }, [sentence]);
  return <VisuallyHidden role="status">{said}</VisuallyHidden>;
}
