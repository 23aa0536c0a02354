import { useCallback, useMemo, useRef, useState } from 'react';
import { clusterFrameAt } from '../../figures/cluster/frame.ts';
import { playheadAfterEvents } from '../../figures/playhead.ts';
import { buildTimelineModel } from '../../figures/timeline/view-model.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import { describeIntervention, type Intervention } from '../../sim/index.ts';
import type { InspectorSelection } from '../figures/inspector/SelectionDetails.tsx';
import type { LabController } from './useLabController.ts';

/** The reader’s position in a run, their selection, and their last action. */
export function useLabViewState(
  controller: LabController,
  indexedTrace: IndexedTrace,
  other: IndexedTrace | null,
) {
  const { lab, run, look, act: applyAction } = controller;
  const { moment } = lab;
  const element = useRef<HTMLDivElement>(null);
  const [selected, select] = useState<InspectorSelection | null>(null);
  const [done, setDone] = useState('');
  const frame = useMemo(() => clusterFrameAt(indexedTrace, moment), [indexedTrace, moment]);
  const model = useMemo(
    () => buildTimelineModel(indexedTrace, { behind: other ? buildTimelineModel(other) : undefined }),
    [indexedTrace, other],
  );
  const goTo = useCallback(
    (event: number) => {
      if (run) look(playheadAfterEvents(run.recording, event));
    },
    [run, look],
  );
  const act = useCallback(
    (what: readonly Intervention[]) => {
      setDone(what.map(describeIntervention).join('; '));
      applyAction(what);
    },
    [applyAction],
  );
  return { element, frame, model, selected, select, done, goTo, act };
}

export type LabViewState = ReturnType<typeof useLabViewState>;
