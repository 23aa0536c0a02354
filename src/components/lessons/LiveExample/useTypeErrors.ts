import { useCallback, useState } from 'react';
import { summarizeTypeErrors } from '../../../grading/verdict/type-problems.ts';
import type { TypecheckStatus } from '../../editor/console/Console.tsx';
import type { TypecheckResult } from '../../editor/languageSupportContext.ts';

/** A summary of an example's type errors (undefined if there are none), and the listener that updates it. */
export function useTypeErrors(): [TypecheckStatus | undefined, (now: TypecheckResult) => void] {
  const [status, setStatus] = useState<TypecheckStatus>();
  const onResult = useCallback((now: TypecheckResult) => {
    const next = statusOf(now);
    // Most keystrokes change nothing here, so avoid a render.
    setStatus((before) => (JSON.stringify(before) === JSON.stringify(next) ? before : next));
  }, []);
  return [status, onResult];
}

function statusOf(now: TypecheckResult): TypecheckStatus | undefined {
  if ('error' in now) return now;
  const several = Object.keys(now.problems).length > 1;
  const all = Object.entries(now.problems).flatMap(([path, problems]) =>
    problems.map((problem) => ({ ...problem, path, ...(several && { file: path.slice(1) }) })),
  );
  const summary = summarizeTypeErrors(all);
  const first = all.find(({ severity }) => severity !== 'info');
  return summary && first && { ...summary, path: first.path };
}
