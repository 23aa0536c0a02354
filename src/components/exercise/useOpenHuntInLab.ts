import { useCallback, useEffect } from 'react';
import { useHistory, useLocation } from '@docusaurus/router';
import useBaseUrl from '@docusaurus/useBaseUrl';
import { labPath } from '../../systems/raft/lab-link.ts';
import type { EditableSolution } from './useEditableSolution.ts';

/** The router state that the cluster lab passes when the learner uses a run as their solution. */
export interface HuntAnswerRouterState {
  readonly answer: string;
}

/**
 * Moves a bug hunt's scenario between the editor and the cluster lab.
 *
 * @param name the hunt's name; undefined for other exercises
 * @param setNotice called if the lab can't run the scenario
 * @returns a function that opens the scenario in the lab
 */
export function useOpenHuntInLab(
  name: string | undefined,
  { adopt, code, saved: { save } }: EditableSolution,
  setNotice: (notice: string) => void,
  show: (column: 'code' | 'task') => void,
): (() => void) | undefined {
  const history = useHistory();
  const location = useLocation<HuntAnswerRouterState | undefined>();
  useEffect(() => {
    if (name === undefined || !location.state?.answer) return;
    // The lab's scenario lacks the task, which is the file's leading comment.
    const [task] = /^(?:#.*\n)*/.exec(code())!;
    adopt(task + location.state.answer, 'lab');
    show('code');
    // Clear the state, so that a reload doesn't replace the code again.
    history.replace({ ...location, state: undefined });
  }, [name, location, history, adopt, code, show]);

  const lab = useBaseUrl(labPath);
  const open = useCallback(async () => {
    save();
    try {
      const { huntLabHash } = await import(
        /* webpackChunkName: "lockstep-scenario" */ '../../features/cluster-lab/bug-hunt-scenarios.ts'
      );
      history.push(lab + huntLabHash(name!, code()));
    } catch (error) {
      setNotice(`The lab can’t run this scenario. ${(error as Error).message.split('\n')[0]}`);
      show('task');
    }
  }, [name, save, code, setNotice, show, history, lab]);
  return name === undefined ? undefined : () => void open();
}
