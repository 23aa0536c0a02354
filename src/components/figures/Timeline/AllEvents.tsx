import { useCallback, useState } from 'react';
import { eventAt, momentAfter } from '../../../figures/playhead.ts';
import { stepOf, type IndexedTrace } from '../../../figures/trace-index.ts';
import { Details } from '../inspector/Details.tsx';
import { EventList } from '../inspector/EventList.tsx';
import { useSettled, type Clock } from '../inspector/live.ts';
import { Tabs } from '../../ui/Tabs.tsx';

/** Below a picture that shows every message: each event in a sentence, and what it changed. */
export function AllEvents({ frames, clock }: { readonly frames: IndexedTrace; readonly clock: Clock }) {
  const now = useSettled(clock);
  const { steps } = frames;
  const [chosen, setChosen] = useState<number>();
  const latest = eventAt(frames, now.event);
  // An event within the latest step, until the reader moves.
  const isWithin = chosen !== undefined && latest !== null && stepOf(steps, chosen) === stepOf(steps, latest);
  const selected = isWithin ? chosen : latest;
  const select = useCallback(
    (event: number) => {
      setChosen(event);
      clock.settle(momentAfter(frames, frames.steps[stepOf(frames.steps, event)]!.end));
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
            <Details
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
