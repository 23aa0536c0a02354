import { useCallback, useState } from 'react';
import { eventAt, playheadAfter } from '../../../figures/playhead.ts';
import { stepOf, type IndexedTrace } from '../../../figures/trace-index.ts';
import { SelectionDetails } from '../inspector/SelectionDetails.tsx';
import { EventList } from '../inspector/EventList.tsx';
import { useSettled, type PlayheadStore } from '../inspector/animated-store.ts';
import { Tabs } from '../../ui/Tabs.tsx';

/**
 * The panel below a timeline that shows every message: a list of all events, and the details of the selected
 * one.
 */
export function AllEvents({
  frames,
  clock,
}: {
  readonly frames: IndexedTrace;
  readonly clock: PlayheadStore;
}) {
  const now = useSettled(clock);
  const { steps } = frames;
  const [clicked, setClicked] = useState<number>();
  const latest = eventAt(frames, now.event);
  // The selected event stays selected until the playhead leaves its step.
  const isWithin =
    clicked !== undefined && latest !== null && stepOf(steps, clicked) === stepOf(steps, latest);
  const selected = isWithin ? clicked : latest;
  const select = useCallback(
    (event: number) => {
      setClicked(event);
      clock.settle(playheadAfter(frames, frames.steps[stepOf(frames.steps, event)]!.end));
    },
    [clock, frames],
  );
  return (
    <Tabs
      label="About this run"
      panels={[
        {
          name: 'Text description',
          show: () => <EventList {...{ frames, selected }} event={now.event} onSelect={select} />,
        },
        {
          name: 'Event',
          show: () => (
            <SelectionDetails
              {...{ frames }}
              playhead={now}
              selected={selected === null ? null : { kind: 'event', event: selected }}
              onEvent={select}
            />
          ),
        },
      ]}
    />
  );
}
