import type { Time } from '../../sim/index.ts';
import { lostMessageRouteFraction, type TracedClusterState, type MessageFlight } from '../cluster-state.ts';

/** The position of a message at one moment. */
export interface FlightFrame {
  readonly flight: MessageFlight;
  /** From 0 at the sender to 1 at the receiver. */
  readonly progress: number;
  readonly status: 'in-flight' | 'queued' | 'lost';
  /** 1 while it's in flight. A lost message fades to 0. */
  readonly opacity: number;
}

/** The fraction of a link at which a cut is drawn. */
export const cutMarkerLinkFraction = 0.5;

/**
 * The positions of messages at a given time. Lost messages that have faded out are omitted.
 *
 * @param typicalLatency in milliseconds
 */
export function positionMessagesInFlight(
  flights: readonly MessageFlight[],
  state: TracedClusterState,
  time: Time,
  typicalLatency: Time,
): readonly FlightFrame[] {
  return flights.flatMap((flight) => {
    const position = positionOf(flight, state, time, typicalLatency);
    return position.opacity > 0 ? [{ flight, ...position }] : [];
  });
}

type Place = Omit<FlightFrame, 'flight'>;

function positionOf(
  flight: MessageFlight,
  state: TracedClusterState,
  time: Time,
  typicalLatency: Time,
): Place {
  const { end, sentAt } = flight;
  const arrival = arrivalOf(flight, typicalLatency);
  const progress = fractionOf(time - sentAt, arrival - sentAt);
  if (end?.lost == null) {
    const to = state.nodes.get(flight.to);
    if (progress >= 1 && (to?.status === 'paused' || to?.isSyncing))
      return { progress: 1, status: 'queued', opacity: 1 };
    // If the run ends before the message arrives, the trace does not say when it would have arrived.
    return { progress: end ? progress : Math.min(0.94, progress), status: 'in-flight', opacity: 1 };
  }
  const stop = stopProgressOf(flight, state, arrival);
  const stopsAt = Math.min(sentAt + stop * (arrival - sentAt), end.lost === 'cut' ? Infinity : end.at);
  const known = time >= end.at && end.event > flight.sent;
  const isLost = (known && end.at === sentAt) || time >= stopsAt;
  return {
    progress: Math.min(progress, stop),
    status: isLost ? 'lost' : 'in-flight',
    opacity: time < stopsAt ? 1 : 1 - (time - stopsAt) / typicalLatency,
  };
}

/** When it arrives, or would arrive if it weren't lost or delayed. */
function arrivalOf({ end, held, sentAt }: MessageFlight, typicalLatency: Time): Time {
  const expected = sentAt + typicalLatency;
  if (end === null) return expected;
  if (held) return Math.min(end.at, expected);
  return end.at === sentAt || end.lost === 'loss' ? Math.max(end.at, expected) : end.at;
}

/**
 * The progress at which a lost message stops. On a cut link, that's the cut or, if it has already passed that
 * point, its position when the link is cut.
 */
function stopProgressOf(
  { end, sentAt, from, to }: MessageFlight,
  { cuts }: TracedClusterState,
  arrival: Time,
): number {
  if (end!.lost === 'down') return 1;
  if (end!.lost === 'loss')
    return end!.at === sentAt
      ? lostMessageRouteFraction
      : Math.min(0.94, fractionOf(end!.at - sentAt, arrival - sentAt));
  if (end!.at === sentAt) return cutMarkerLinkFraction;
  const cut = cuts.get(`${from} ${to}`);
  return cut ? Math.max(cutMarkerLinkFraction, fractionOf(cut.since - sentAt, arrival - sentAt)) : 1;
}

const fractionOf = (part: Time, total: Time): number =>
  total <= 0 ? 1 : Math.max(0, Math.min(1, part / total));
