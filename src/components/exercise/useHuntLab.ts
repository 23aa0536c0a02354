import { useCallback, useEffect } from 'react';
import { useHistory, useLocation } from '@docusaurus/router';
import useBaseUrl from '@docusaurus/useBaseUrl';
import { labPath } from '../../systems/raft/lab-link.ts';
import type { Answer } from './useAnswer.ts';

/** What the cluster lab hands over when the reader uses a run as the answer. */
export interface FromLab {
  readonly answer: string;
}

/**
 * The way of a hunt to the cluster lab and back. @returns a function that opens the answer in the lab
 *
 * @param name of the hunt; undefined for other exercises
 * @param say hears why the lab cannot run it
 */
export function useHuntLab(
  name: string | undefined,
  { adopt, code, saved: { save } }: Answer,
  say: (notice: string) => void,
  show: (column: 'code' | 'task') => void,
): (() => void) | undefined {
  const history = useHistory();
  const location = useLocation<FromLab | undefined>();
  useEffect(() => {
    if (name === undefined || !location.state?.answer) return;
    // The lab knows nothing of the task, which is the comment at the beginning.
    const [task] = /^(?:#.*\n)*/.exec(code())!;
    adopt(task + location.state.answer, 'lab');
    show('code');
    // A reload must not take it again.
    history.replace({ ...location, state: undefined });
  }, [name, location, history, adopt, code, show]);

  const lab = useBaseUrl(labPath);
  const open = useCallback(async () => {
    save();
    try {
      const { hashOf } = await import(
        /* webpackChunkName: "lockstep-scenario" */ '../../features/cluster-lab/hunt.ts'
      );
      history.push(lab + hashOf(name!, code()));
    } catch (error) {
      say(`The lab can’t run this scenario. ${(error as Error).message.split('\n')[0]}`);
      show('task');
    }
  }, [name, save, code, say, show, history, lab]);
  return name === undefined ? undefined : () => void open();
}
