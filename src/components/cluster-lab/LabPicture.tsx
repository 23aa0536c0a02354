import { useMemo } from 'react';
import { momentAt } from '../../figures/playhead.ts';
import { buildTimelineModel } from '../../figures/timeline/view-model.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import type { Intervention, Time } from '../../sim/index.ts';
import { shownOf, type Which } from '../../features/cluster-lab/lab.ts';
import type { Touched } from '../figures/Timeline/FaultMenu.tsx';
import { Picture } from '../figures/Timeline/Picture.tsx';
import { Button } from '../ui/Button.tsx';
import { Field } from '../ui/Field.tsx';
import type { LabView } from './useLabView.ts';
import type { LabController } from './useLab.ts';
import styles from './Lab.module.css';

interface LabPictureProps {
  readonly controller: LabController;
  readonly view: LabView;
  /** The frames of the other future, which is drawn behind the one that is shown. */
  readonly other: IndexedTrace | null;
}

/** The run of the lab. What the reader touches is chosen, and the panel beside the picture says what can be done to it. */
export function LabPicture({ controller, view, other }: LabPictureProps) {
  const { story, selected, select, act } = view;
  const { clock, lab, runOn } = controller;
  const { frames } = story;
  const behind = useMemo(() => other && buildTimelineModel(other), [other]);
  const touched: Touched | null = selected?.kind === 'node' ? { node: selected.name } : null;
  const touch = (touched: Touched) => {
    if ('node' in touched) return select({ kind: 'node', name: touched.node });
    // A message can be changed while it is on its way.
    clock.settle(momentAt(frames, frames.index.flights[touched.flight]!.sentAt));
    select({ kind: 'message', number: touched.flight });
  };
  const pull = (what: readonly Intervention[], at: Time) => {
    clock.settle(momentAt(frames, at));
    act(what);
  };
  return (
    <section className={styles.run} aria-label={`Run: cluster of ${frames.trace.nodes.length} servers`}>
      <Picture
        {...{ story, clock, touched }}
        behind={
          behind ? { name: nameOf[shownOf(lab) === 'first' ? 'second' : 'first'], story: behind } : undefined
        }
        isEndless
        hasWindow
        onTouch={touch}
        onAct={pull}
      >
        <span className={styles.time}>
          <Field
            type="number"
            min={0}
            aria-label="Time in milliseconds"
            value={Math.floor(lab.moment.time)}
            onChange={({ currentTarget }) => clock.settle(momentAt(frames, currentTarget.valueAsNumber || 0))}
          />{' '}
          ms
        </span>
        <Button onClick={runOn} title="Simulate five more seconds">
          Extend run
        </Button>
      </Picture>
    </section>
  );
}

export const nameOf: Readonly<Record<Which, string>> = { first: 'Original run', second: 'Changed run' };
