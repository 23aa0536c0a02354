import { useEffect, useState } from 'react';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';

/**
 * A debounced live region. Without the delay, holding down a key would make a screen reader announce every
 * step.
 */
export function Announcer({ sentence }: { readonly sentence: string }) {
  const [announced, setAnnounced] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setAnnounced(sentence), 350);
    return () => clearTimeout(timer);
  }, [sentence]);
  return <VisuallyHidden role="status">{announced}</VisuallyHidden>;
}
