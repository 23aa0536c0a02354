import { createContext, useContext } from 'react';
import type { FoldedRun } from '../../features/exercise/workspace-state.ts';

/** The workspace knows which run is open, because it has to close the run to show the task again. */
export const OpenRunContext = createContext<
  readonly [open: FoldedRun | undefined, setOpen: (run?: FoldedRun) => void]
>([undefined, () => {}]);

/** While the run is open, mark an element with `data-run-open`, which gives the result pane the whole column. */
export function useFoldedRun(run: FoldedRun) {
  const [open, setOpen] = useContext(OpenRunContext);
  return { isOpen: open === run, toggle: () => setOpen(open === run ? undefined : run) };
}
