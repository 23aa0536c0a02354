import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { parseScenario, startScenario, type Time, type TraceEvent } from '../../../src/sim/index.ts';
import { bufferOf, bytesOf, byteLengthOf, type Bytes } from '../../../src/systems/aeron/buffer.ts';
import { auction } from '../../../src/systems/aeron/services/auction.ts';
import {
  clusterSystem,
  quick,
  type Application,
  type ClientSession,
  type ClusterMessage,
} from '../../../src/systems/aeron/index.ts';
import { isMember, type AeronNodeState } from '../../../src/systems/aeron/cluster.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './retry-after-failover.demo.json' with { type: 'json' };

const startAt = 595;
const end = 990;
/** Short timeouts, so that the crash and the election fit in one figure. */
const timings = {
  ...quick,
  leaderHeartbeatTimeout: 120,
  leaderHeartbeatInterval: 40,
  electionTimeout: 100,
  electionStatusInterval: 20,
};

/** A response is lost with the leader, and the next leader processes the retry as a second bid. */
export default {
  title: 'A retry after a failover',
  description:
    'Ana bids €110 in an auction that runs on three members (m1 isn’t shown). The leader, m0, crashes. If her client has no response, it resends the bid to the new leader, m2.',
  time: [startAt, end],
  fault: {
    label: 'm0 crashes',
    instruction: 'Drag the handle to find a crash time at which Ana is told that her bid was accepted.',
    sign: 'crash',
    on: 'm0',
    start: 634,
    from: 622,
    to: 654,
    step: 4,
  },
  precomputed,
  play({ at, isFixed }) {
    const application: Application = {
      ...auction,
      service() {
        const service = auction.service();
        const attempt = service.onSessionMessage.bind(service);
        const responses = new Map<number, Bytes>();
        service.onSessionMessage = (session, time, buffer, offset, length, header) => {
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
            attempt(recordingSession, time, buffer, offset, length, header);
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
    const world = startScenario(system, parseScenario(scriptOf(at), system), { checks: false });
    world.run({ until: 2_000 });
    const trace = world.trace();
    const replies = trace.events.flatMap((event) => (event.kind === 'return' ? [String(event.reply)] : []));
    const isBroken = !replies[0]?.startsWith('accepted');
    const isRepeated = trace.events.filter(isOffer).length > 1;
    return {
      isBroken,
      headline: isBroken ? 'Ana’s bid is rejected: the best bid is already €110.' : 'Ana’s bid is accepted.',
      why: isBroken
        ? 'That €110 is her own. Her bid was committed, but m0 crashed before responding, and m2 processed the retry as a second bid.'
        : isRepeated
          ? 'm2 recognizes the request ID and resends the response that it stored for the original bid.'
          : 'm0 sent the response before it crashed, so the client didn’t retry.',
      draw: () =>
        lanesFromTrace(trace, {
          names: { ana: 'Ana', client: 'client', m0: 'm0', m2: 'm2' },
          time: [startAt, end],
          labelMessage(message, { role, changesLane }) {
            const { kind } = message as ClusterMessage;
            if (role === 'request' || kind === 'SessionMessage') return '€110';
            if (role === 'reply' || kind === 'SessionEgress') return { words: '', isReply: true };
            return kind === 'Log' && changesLane ? '' : undefined;
          },
          cellsOfState: (state) => bidsOf(state as AeronNodeState),
          cellOfReply: (reply) => {
            const words = String(reply).split(',')[0]!;
            return { words, tone: words === 'accepted' ? 'good' : 'wrong' };
          },
        }),
    };
  },
} satisfies Demo;

/** Whether the client sends the bid to a member. */
const isOffer = (event: TraceEvent): boolean =>
  event.kind === 'send' && (event.message as ClusterMessage).kind === 'SessionMessage';

/** The client’s pending bid, or the bids in a member’s log. */
function bidsOf(state: AeronNodeState): string {
  if (!isMember(state)) return state.open.length > 0 ? 'bid pending' : '';
  const count = state.log.filter(({ kind }) => kind === 'SessionMessage').length;
  return count === 0 ? '' : count === 1 ? 'bid €110' : 'bid twice';
}

const scriptOf = (crashAt: Time): string => `
  seed 18
  latency 10ms
  at 600ms client ana sends "bid 110 by 7" to client
  at ${crashAt}ms crash m0`;
