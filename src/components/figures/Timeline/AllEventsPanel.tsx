import { useCallback, useState } from 'react';
import { eventIndexToDescribe, playheadAfterEvents } from '../../../figures/playhead.ts';
import { stepIndexOfEvent, type IndexedTrace } from '../../../figures/trace-index.ts';
import { SelectionDetails } from '../inspector/SelectionDetails.tsx';
import { EventList } from '../inspector/EventList.tsx';
import { useSettledState, type PlayheadStore } from '../inspector/animated-store.ts';
import { Tabs } from '../../ui/Tabs.tsx';

/**
 * The panel below a timeline that shows every message: a list of all events, and the details of the selected
 * one.
 */
export function AllEventsPanel({
  indexedTrace,
  clock,
}: {
  readonly indexedTrace: IndexedTrace;
  readonly clock: PlayheadStore;
}) {
  const now = useSettledState(clock);
  const { steps } = indexedTrace;
  const [clicked, setClicked] = useState<number>();
  const latest = eventIndexToDescribe(indexedTrace, now.event);
  // The selected event stays selected until the playhead leaves its step.
  const isWithin =
    clicked !== undefined &&
    latest !== null &&
    stepIndexOfEvent(steps, clicked) === stepIndexOfEvent(steps, latest);
  const selected = isWithin ? clicked : latest;
  const select = useCallback(
    (event: number) => {
      setClicked(event);
      clock.settle(
        playheadAfterEvents(
          indexedTrace,
          indexedTrace.steps[stepIndexOfEvent(indexedTrace.steps, event)]!.end,
        ),
      );
    },
    [clock, indexedTrace],
  );
  return (
    <Tabs
      label="About this run"
      panels={[
        {
          name: 'Text description',
          show: () => <EventList {...{ indexedTrace, selected }} event={now.event} onSelect={select} />,
        },
        {
          name: 'Event',
          show: () => (
            <SelectionDetails
              {...{ indexedTrace }}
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
