import { useCallback, useMemo, useRef, useState } from 'react';
import { clusterFrameAt } from '../../figures/cluster/frame.ts';
import { playheadAfterEvents } from '../../figures/playhead.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import type { Intervention, NodeId } from '../../sim/index.ts';
import { useClusterPlayback } from '../figures/ClusterPlayer/useClusterPlayback.ts';
import type { InspectorSelection } from '../figures/inspector/SelectionDetails.tsx';
import { scrollBackTo } from '../ui/useScrollReset.ts';
import { resolveServer } from './selection.ts';
import type { LabController } from './useLabController.ts';

/**
 * The reader’s position in a run, and their selection. One server is always selected. A message can
 * be selected too, for as long as it's in flight, and then the actions apply to it.
 */
export function useLabViewState(controller: LabController, indexedTrace: IndexedTrace) {
  const element = useRef<HTMLDivElement>(null);
  const isEndless = controller.run?.recording.halted !== true;
  const playback = useClusterPlayback(indexedTrace, controller.clock, element, isEndless);
  const { now, seek } = playback;
  const frame = useMemo(() => clusterFrameAt(indexedTrace, now), [indexedTrace, now]);
  const [serverName, setServerName] = useState<NodeId>();
  const [messageNumber, setMessageNumber] = useState<number>();

  const server = resolveServer(frame, serverName);
  const messages = frame.flights.filter(({ status }) => status !== 'lost');
  const message = messages.find(({ flight }) => flight.number === messageNumber);
  const selected: InspectorSelection = message
    ? { kind: 'message', number: message.flight.number }
    : { kind: 'node', name: server.node };

  /** Null clears the selected message. */
  const select = useCallback(
    (next: InspectorSelection | null) => {
      if (next?.kind === 'node') setServerName(next.name);
      if (next?.kind === 'message') seek();
      setMessageNumber(next?.kind === 'message' ? next.number : undefined);
    },
    [seek],
  );
  function act(interventions: readonly Intervention[], description?: string) {
    setMessageNumber(undefined);
    controller.act(interventions, description);
  }
  /** For a control that can be a screen or more below the player, which shows its result. */
  const showPlayer = () => scrollBackTo(element.current!);
  function goTo(event: number) {
    seek(playheadAfterEvents(indexedTrace, event));
    showPlayer();
  }
  return { element, playback, frame, server, messages, message, selected, select, goTo, act, showPlayer };
}

export type LabViewState = ReturnType<typeof useLabViewState>;
