import { useEffect, useState } from 'react';

const AT_THE_LATEST_MS = 600;

/**
 * Whether the editor should load now. It's the heaviest part of the page, so it yields briefly to a running
 * program or check, and then waits for the browser to be idle.
 *
 * @param near whether the editor is near the viewport
 * @param waiting whether the reader is waiting for a result
 */
export function useEditorTurn(near: boolean, waiting: boolean): boolean {
  const [come, setCome] = useState(false);
  const [late, setLate] = useState(false);
  useEffect(() => {
    if (!near) return;
    const timer = setTimeout(() => setLate(true), AT_THE_LATEST_MS);
    return () => clearTimeout(timer);
  }, [near]);
  const may = near && (late || !waiting);
  useEffect(() => {
    if (!may) return;
    // Safari has no idle callback, so use a timer of the same length.
    if (typeof requestIdleCallback !== 'function') {
      const timer = setTimeout(() => setCome(true), 50);
      return () => clearTimeout(timer);
    }
    const idle = requestIdleCallback(() => setCome(true), { timeout: 200 });
    return () => cancelIdleCallback(idle);
  }, [may]);
  return come;
}
