import { useEffect, useState } from 'react';

/** Whether the reader prefers reduced motion. True on the server, where nothing moves. */
export function useReducedMotion(): boolean {
  const [reduced, setReduced] = useState(
    () => typeof matchMedia === 'undefined' || matchMedia(query).matches,
  );
  useEffect(() => {
    const media = matchMedia(query);
    const listen = () => setReduced(media.matches);
    media.addEventListener('change', listen);
    return () => media.removeEventListener('change', listen);
  }, []);
  return reduced;
}

const query = '(prefers-reduced-motion: reduce)';
