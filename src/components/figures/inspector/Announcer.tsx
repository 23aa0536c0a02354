import { useEffect, useState } from 'react';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';

/**
 * A debounced live region. Without the delay, holding down a key would make a screen reader announce every
 * step.
 */
export function Announcer({ message }: { readonly message: string }) {
  const [announced, setAnnounced] = useState('');
  useEffect(() => {
    const timer = setTimeout(() => setAnnounced(message), 350);
    return () => clearTimeout(timer);
  }, [message]);
  return <VisuallyHidden role="status">{announced}</VisuallyHidden>;
}
