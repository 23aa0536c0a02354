import { Suspense, useCallback, useMemo, useState, type ReactNode } from 'react';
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
  /** More controls, after “All messages”. */
  readonly toolbar?: ReactNode;
}

/**
 * The sequence diagram of a trace, for finding out what a program did. Selecting a row shows the whole message and
 * the node's state.
 */
export default function TraceDiagram({
  trace,
  title,
  violation,
  toolbar,
  description,
  marksWrongValues,
  from,
}: TraceDiagramProps) {
  const [showsAll, setShowsAll] = useState(false);
  const indexedTrace = useMemo(() => indexTrace(trace), [trace]);
  const { sequence, initialRow, pageSize } = useMemo(
    () => excerptOf(indexedTrace, description, { violation, marksWrongValues, from, showsAll }),
    [indexedTrace, description, violation, marksWrongValues, from, showsAll],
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
      violation={violation}
      toolbar={
        <>
          <Checkbox checked={showsAll} onChange={setShowsAll}>
            All messages
          </Checkbox>
          {toolbar}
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
