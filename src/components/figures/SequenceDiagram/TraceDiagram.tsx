import { Suspense, useCallback, useMemo, useState } from 'react';
import type { Sequence, SequenceRow } from '../../../figures/sequence/types.ts';
import { playheadAfterEvents } from '../../../figures/playhead.ts';
import { indexTrace } from '../../../figures/trace-index.ts';
import type { Trace } from '../../../sim/index.ts';

import { Checkbox } from '../../ui/Checkbox.tsx';
import { lazyComponent } from '../../ui/lazyComponent.ts';
import { SequenceDiagram } from './SequenceDiagram.tsx';
import { excerptOf, type ExcerptOptions } from '../../../figures/sequence/excerpt.ts';
import type { SystemDescription } from '../../../sim/trace/description.ts';

const SelectionDetails = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-events" */ '../inspector/SelectionDetails.tsx'),
);

export interface TraceDiagramProps extends Omit<ExcerptOptions, 'showsAll'> {
  readonly trace: Trace;
  readonly title: string;
  readonly description: SystemDescription;
  /** The reference solution's run of the same scenario, which the reader can switch to. */
  readonly referenceTrace?: Trace | undefined;
}

/**
 * The sequence diagram of a trace, for finding out what a program did. Selecting a row shows the whole message and
 * the node's state.
 */
export default function TraceDiagram({
  trace,
  title,
  violation,
  referenceTrace,
  description,
  marksWrongValues,
  from,
}: TraceDiagramProps) {
  const [showsAll, setShowsAll] = useState(false);
  const [prefersReference, setPrefersReference] = useState(false);
  const shown = (prefersReference && referenceTrace) || trace;
  const indexedTrace = useMemo(() => indexTrace(shown), [shown]);
  const shownViolation = shown === trace ? violation : undefined;
  const { sequence, initialRow, pageSize } = useMemo(
    () =>
      excerptOf(indexedTrace, description, { violation: shownViolation, marksWrongValues, from, showsAll }),
    [indexedTrace, description, shownViolation, marksWrongValues, from, showsAll],
  );
  // A selection belongs to one run, so it ends when the learner's next edit replaces the run.
  const [selection, setSelection] = useState<{ sequence: Sequence; row: number; event: number }>();
  const selected = selection?.sequence === sequence ? selection : undefined;
  const onSelectRow = useCallback(
    ({ id }: SequenceRow, row: number) => setSelection({ sequence, row, event: id }),
    [sequence],
  );

  return (
    <SequenceDiagram
      {...{ sequence, title, initialRow, pageSize, onSelectRow }}
      showsTerms
      currentRow={selected?.row}
      onClose={() => setSelection(undefined)}
      violation={shownViolation}
      toolbar={
        <>
          <Checkbox checked={showsAll} onChange={setShowsAll}>
            All messages
          </Checkbox>
          {referenceTrace && (
            <Checkbox checked={prefersReference} onChange={setPrefersReference}>
              Show the correct run
            </Checkbox>
          )}
        </>
      }
    >
      {selected && (
        <div role="group" aria-label={`Details of step ${selected.row + 1}`}>
          <Suspense>
            <SelectionDetails
              {...{ indexedTrace, description }}
              playhead={playheadAfterEvents(indexedTrace, sequence.rows[selected.row]!.eventCount)}
              selected={{ kind: 'event', event: selected.event }}
              onEvent={(event) => setSelection({ ...selected, event })}
            />
          </Suspense>
        </div>
      )}
    </SequenceDiagram>
  );
}
