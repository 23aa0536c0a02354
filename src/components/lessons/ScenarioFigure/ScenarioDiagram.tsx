import { useCallback, useMemo, useState, type ReactNode } from 'react';
import { messageFaultActions } from '../../../features/cluster-lab/actions.ts';

import { buildSequence } from '../../../figures/sequence/build-sequence.ts';
import { rowIndexAt } from '../../../figures/sequence/find-row.ts';
import type { SequenceArrow, SequenceRow } from '../../../figures/sequence/types.ts';
import { printScenario, type Intervention, type Time } from '../../../sim/index.ts';
import { descriptionFor, type ScenarioTextRun } from '../../../systems/registry.ts';
import { SequenceDiagram } from '../../figures/SequenceDiagram/SequenceDiagram.tsx';
import { Button, ButtonRow } from '../../ui/Button.tsx';

/** Which part of a run a lesson shows. These are attributes in MDX, so they're all strings. */
export interface ScenarioExcerpt {
  readonly title: string;
  /** The times of the first and the last row that the figure opens with, in milliseconds. */
  readonly from?: string | undefined;
  readonly until?: string | undefined;
  /** Nodes and clients that get no column, separated by spaces. */
  readonly hide?: string | undefined;
  /** Leaves out everything else. */
  readonly show?: 'elections' | undefined;
}

export interface ScenarioDiagramProps extends ScenarioExcerpt {
  readonly run: ScenarioTextRun;
  /** Receives the scenario's text with a fault that the reader has injected. */
  readonly onText?: (text: string) => void;
  readonly toolbar?: ReactNode;
}

/** The sequence diagram of a scenario's run. The reader can select a step, and inject a fault there. */
export function ScenarioDiagram({
  run,
  title,
  from,
  until,
  hide,
  show,
  onText,
  toolbar,
}: ScenarioDiagramProps) {
  const { scenario, trace, checkResult } = run;
  const sequence = useMemo(
    () =>
      buildSequence(trace, descriptionFor(scenario, show), {
        hidden: hide?.split(/\s+/),
        marksWrongValues: checkResult.kind === 'violated',
      }),
    [trace, scenario, checkResult, hide, show],
  );
  // A dropped message moves to the time at which it was sent, so the page starts there until the fault is undone.
  const [fault, setFault] = useState<{ at: Time; scriptLength: number }>();
  const faultAt = fault?.scriptLength === scenario.script.length ? fault.at : Infinity;
  const initialRow = rowIndexAt(sequence, Math.min(Number(from ?? 0), faultAt));
  const excerptRows = until === undefined ? 0 : rowIndexAt(sequence, Number(until) + 1) - initialRow;
  // The page keeps its size when the reader changes the run.
  const [pageSize] = useState(excerptRows >= 3 && excerptRows <= 16 ? excerptRows : undefined);

  const [selection, setSelection] = useState<{ run: ScenarioTextRun; row: number; arrow?: SequenceArrow }>();
  const selected = selection?.run === run ? selection : undefined;
  const onSelectRow = useCallback((_: SequenceRow, row: number) => setSelection({ run, row }), [run]);
  const onSelectMessage = useCallback(
    (arrow: SequenceArrow, row: number) => setSelection({ run, row, arrow }),
    [run],
  );

  function inject(interventions: readonly Intervention[], at: Time) {
    const lines = [...scenario.script, ...interventions.map((intervention) => ({ at, intervention }))];
    setFault({ at, scriptLength: lines.length });
    onText?.(printScenario({ ...scenario, script: lines.toSorted((one, other) => one.at - other.at) }));
  }

  const row = selected && sequence.rows[selected.row];
  const message = selected?.arrow?.message;
  return (
    <SequenceDiagram
      {...{ sequence, title, initialRow, pageSize, toolbar, onSelectRow, onSelectMessage }}
      currentRow={selected?.row}
      onClose={() => setSelection(undefined)}
      selectedMessage={message?.number}
      violation={checkResult.kind === 'violated' ? checkResult.message : undefined}
    >
      {row && (
        <ButtonRow role="group" aria-label="Faults">
          {message
            ? messageFaultActions(message).map(({ label, interventions }) => (
                <Button key={label} onClick={() => inject(interventions, message.sentAt)}>
                  {label}
                </Button>
              ))
            : trace.nodes.map((node) => {
                const column = sequence.columnOf.get(node);
                if (column === undefined) return null;
                const kind = row.after[column]!.status === 'down' ? 'restart' : 'crash';
                return (
                  <Button key={node} onClick={() => inject([{ kind, node }], row.endsAt + 1)}>
                    {kind === 'crash' ? 'Crash' : 'Restart'} {sequence.columns[column]}
                  </Button>
                );
              })}
        </ButtonRow>
      )}
    </SequenceDiagram>
  );
}
