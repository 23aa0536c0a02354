import { bandsFrom } from '../../../src/figures/lanes/bands.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import type { Time, TraceEvent } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { bufferOf, bytesOf, byteLengthOf, type Bytes } from '../../../src/systems/aeron/buffer.ts';
import { auction } from '../../../src/systems/aeron/services/auction.ts';
import {
  clusterSystem,
  defaultTimings,
  type Application,
  type ClientSession,
  type ClusterMessage,
} from '../../../src/systems/aeron/index.ts';
import { isMember, type AeronNodeState } from '../../../src/systems/aeron/cluster.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import { aeronDescription } from '../../../src/systems/aeron/description.ts';
import precomputed from './retry-after-failover.demo.json' with { type: 'json' };

const time = [560, 1_190] as const;
/** Short timeouts, so that the crash and the election fit in one figure. */
const timings = {
  ...defaultTimings,
  leaderHeartbeatTimeout: 120,
  leaderHeartbeatInterval: 40,
  electionTimeout: 100,
  electionStatusInterval: 20,
};

/** A response is lost with the leader, and the next leader processes the retry as a second bid. */
export default {
  title: 'A retry after a failover',
  description:
    'Ana bids €110 in an auction that runs on three members (Member 1 isn’t shown). The leader, Member 0, crashes. If her client has no response, it resends the bid to the new leader.',
  time,
  fault: {
    label: 'Member 0 crashes',
    instruction: 'Drag the handle to find a crash time at which Ana is told that her bid was accepted.',
    sign: 'crash',
    on: 'Member 0',
    start: 690,
    from: 650,
    to: 740,
    step: 10,
  },
  precomputed,
  play({ at, isFixed }) {
    const application: Application = {
      ...auction,
      service() {
        const service = auction.service();
        const attempt = service.onSessionMessage.bind(service);
        const responses = new Map<number, Bytes>();
        service.onSessionMessage = (session, timestamp, buffer, offset, length, header) => {
          // BEGIN DISPLAYED CODE
          function onBid(id: number) {
            if (isFixed && responses.has(id)) return send(id);
            responses.set(id, attemptBid());
            send(id);
          }
          // END DISPLAYED CODE
          function attemptBid(): Bytes {
            let response: Bytes = '';
            const recordingSession = {
              ...session,
              offer(...args: Parameters<ClientSession['offer']>) {
                response = bytesOf(...args);
                return 1;
              },
            } as ClientSession;
            attempt(recordingSession, timestamp, buffer, offset, length, header);
            return response;
          }
          const id = buffer.getLong(offset);
          onBid(id);

          function send(id: number): void {
            const response = responses.get(id)!;
            session!.offer(bufferOf(response), 0, byteLengthOf(response));
          }
        };
        return service;
      },
    };
    const system = clusterSystem(application, { retries: true, timings });
    const world = startRun(system, scriptOf(at));
    world.run({ until: 2_000 });
    const trace = world.trace();
    const replies = trace.events.flatMap((event) => (event.kind === 'return' ? [String(event.reply)] : []));
    const isBroken = !replies[0]?.startsWith('accepted');
    const isRepeated = trace.events.filter(isOffer).length > 1;
    return {
      isBroken,
      headline: isBroken ? 'Ana’s bid is rejected: the best bid is already €110.' : 'Ana’s bid is accepted.',
      why: isBroken
        ? 'That €110 is her own. Member 0 replicated her bid, but crashed before responding. Member 2 kept the bid, and processed the retry as a second one.'
        : isRepeated
          ? 'Member 2 recognizes the request ID and resends the response that it stored for the original bid.'
          : 'Member 0 sent the response before it crashed, so the client didn’t retry.',
      draw() {
        const { lanes, messages } = lanesFromTrace(trace, {
          names: { client: 'Ana’s client', m0: 'Member 0', m2: 'Member 2' },
          time,
          roles: aeronDescription,
          labelMessage(message, { to, changesLane }) {
            const { kind } = message as ClusterMessage;
            if (kind === 'SessionMessage') return to === 'm0' ? 'bid €110' : 'retry';
            if (kind === 'SessionEgress') return { words: '', isReply: true };
            return kind === 'Log' && changesLane ? 'copy' : undefined;
          },
          cellsOfState: (state) => bidsOf(state as AeronNodeState),
        });
        const bands = bandsFrom(time, [
          [messages[0]!.at[0], { words: 'waits', isPending: true }],
          [
            messages.find(({ isReply }) => isReply)!.at[1],
            isBroken ? { words: 'rejected', tone: 'wrong' } : { words: 'accepted', tone: 'good' },
          ],
        ]);
        return { lanes: lanes.with(0, { name: 'Ana’s client', bands }), messages };
      },
    };
  },
} satisfies Demo;

/** Whether the client sends the bid to a member. */
const isOffer = (event: TraceEvent): boolean =>
  event.kind === 'send' && (event.message as ClusterMessage).kind === 'SessionMessage';

/** The bids in a member’s log. */
function bidsOf(state: AeronNodeState): string {
  if (!isMember(state)) return '';
  const count = state.log.filter(({ kind }) => kind === 'SessionMessage').length;
  return count === 0 ? '' : count === 1 ? 'bid' : 'second bid';
}

const scriptOf = (crashAt: Time): string => `
  seed 18
  latency 10ms
  at 600ms client ana sends "bid 110 by 7" to client
  at 605ms latency 30ms
  at ${crashAt}ms crash m0
  at 800ms latency 10ms`;
