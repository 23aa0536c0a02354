import { useCallback, useMemo, useState } from 'react';
import { clientRequestsUpToEvent } from '../../features/shop-comparison/client-requests.ts';
import { indexStoreHistory } from '../../features/shop-comparison/store-history.ts';
import { buildSequence } from '../../figures/sequence/build-sequence.ts';
import { rowIndexAt } from '../../figures/sequence/find-row.ts';
import type { SequenceRow } from '../../figures/sequence/types.ts';
import type { Time } from '../../sim/index.ts';
import type { ShopRun } from '../../systems/shop/run.ts';
import { SequenceDiagram } from '../figures/SequenceDiagram/SequenceDiagram.tsx';
import { Tabs } from '../ui/Tabs.tsx';
import { architectureTitles } from './architecture-descriptions.ts';
import { DataStoresPanel } from './DataStoresPanel.tsx';
import { RequestList } from './RequestList.tsx';
import { shopDescription } from '../../systems/shop/description.ts';

interface WorkloadRunProps {
  readonly run: ShopRun;
  /** The selected time. It stays the same when the architecture changes. The default is the end of the run. */
  readonly at: Time | undefined;
  readonly onTime: (time: Time) => void;
}

/** The run on one architecture, with what every service stores and every client has received at the selected step. */
export function WorkloadRun({ run: { architecture, trace }, at, onTime }: WorkloadRunProps) {
  const sequence = useMemo(() => buildSequence(trace, shopDescription), [trace]);
  const storesAt = useMemo(() => indexStoreHistory(architecture, trace), [architecture, trace]);
  // Several rows can have the same time, so the time alone doesn't say which one was selected.
  const [clicked, setClicked] = useState(-1);
  const rowAtTime = Math.max(0, rowIndexAt(sequence, (at ?? Infinity) + 1) - 1);
  const currentRow = at !== undefined && sequence.rows[clicked]?.endsAt === at ? clicked : rowAtTime;
  const onSelectRow = useCallback(
    (row: SequenceRow, index: number) => {
      setClicked(index);
      onTime(row.endsAt);
    },
    [onTime],
  );
  const { eventCount, endsAt, steps } = sequence.rows[currentRow]!;
  const event = eventCount - 1;

  return (
    <>
      <SequenceDiagram
        {...{ sequence, currentRow, onSelectRow }}
        title={`The workload with ${architectureTitles[architecture.name]}`}
        pageSize={8}
        hidesBoxes
        toolbar={
          <input
            type="range"
            aria-label="Step"
            aria-valuetext={`Step ${currentRow + 1}, at ${endsAt} ms`}
            max={sequence.rows.length - 1}
            value={currentRow}
            onChange={({ currentTarget: { valueAsNumber } }) =>
              onSelectRow(sequence.rows[valueAsNumber]!, valueAsNumber)
            }
          />
        }
      />
      <Tabs
        label="After the selected step"
        panels={[
          {
            name: 'Stores',
            show: () => (
              <DataStoresPanel
                nodes={storesAt(event)}
                selectedNode={steps[0]?.node}
                timeLabel={`At ${endsAt} ms`}
              />
            ),
          },
          { name: 'Requests', show: () => <RequestList requests={clientRequestsUpToEvent(trace, event)} /> },
        ]}
      />
    </>
  );
}
