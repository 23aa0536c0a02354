import { Suspense, useCallback, useMemo, useState } from 'react';
import { buildSequence } from '../../../figures/sequence/build-sequence.ts';
import type { Sequence, SequenceRow } from '../../../figures/sequence/types.ts';
import { playheadAfterEvents } from '../../../figures/playhead.ts';
import { indexTrace } from '../../../figures/trace-index.ts';
import type { Trace } from '../../../sim/index.ts';

import { Checkbox } from '../../ui/Checkbox.tsx';
import { lazyComponent } from '../../ui/lazyComponent.ts';
import { SequenceDiagram } from './SequenceDiagram.tsx';

const SelectionDetails = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-events" */ '../inspector/SelectionDetails.tsx'),
);

/** A run this short shows every message, even one without a visible effect. */
const maxMessagesOfShortRun = 12;

export interface TraceDiagramProps {
  readonly trace: Trace;
  readonly title: string;
  /** The checker's sentence, if the run violates a guarantee. */
  readonly violation?: string | undefined;
  /** The reference solution's run of the same scenario, which the reader can switch to. */
  readonly referenceTrace?: Trace | undefined;
  /** By default, the diagram opens at the end of the run, which is where a violation is. */
  readonly opensAt?: 'first-fault' | 'end';
}

/**
 * The sequence diagram of any trace, for finding out what a program did. Selecting a row shows the whole message and
 * the node's state.
 */
export default function TraceDiagram({
  trace,
  title,
  violation,
  referenceTrace,
  opensAt,
}: TraceDiagramProps) {
  const [showsAll, setShowsAll] = useState(false);
  const [prefersReference, setPrefersReference] = useState(false);
  const shown = (prefersReference && referenceTrace) || trace;
  const indexedTrace = useMemo(() => indexTrace(shown), [shown]);
  const isShort = indexedTrace.index.flights.length <= maxMessagesOfShortRun;
  const sequence = useMemo(() => {
    // A violation can be in a step that changes nothing visible.
    const lastDelivery =
      violation && indexedTrace.trace.events.findLastIndex(({ kind }) => kind === 'deliver');
    return buildSequence(indexedTrace, {
      showsMessage: ({ end }) =>
        showsAll || isShort || (end !== null && end.event === lastDelivery) || undefined,
    });
  }, [indexedTrace, showsAll, isShort, violation]);
  // A selection belongs to one run, so it ends when the learner's next edit replaces the run.
  const [selection, setSelection] = useState<{ sequence: Sequence; row: number; event: number }>();
  const selected = selection?.sequence === sequence ? selection : undefined;
  const onSelectRow = useCallback(
    ({ id }: SequenceRow, row: number) => setSelection({ sequence, row, event: id }),
    [sequence],
  );

  return (
    <SequenceDiagram
      {...{ sequence, title, onSelectRow }}
      initialRow={opensAt === 'first-fault' ? rowBeforeFirstFault(sequence) : undefined}
      currentRow={selected?.row}
      onClose={() => setSelection(undefined)}
      violation={shown === trace ? violation : undefined}
      toolbar={
        <>
          {!isShort && (
            <Checkbox checked={showsAll} onChange={setShowsAll}>
              All messages
            </Checkbox>
          )}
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
              indexedTrace={indexedTrace}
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

/** A few rows before a fault show what it interrupts. A run without faults opens at its start. */
function rowBeforeFirstFault({ rows }: Sequence): number {
  const isFault = ({ kind }: SequenceRow) => ['crash', 'stop', 'pause', 'cut'].includes(kind);
  return Math.max(0, rows.findIndex(isFault) - 5);
}
