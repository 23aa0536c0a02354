import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

/** Generates hundreds of bids, with leader changes, closed sessions, and delayed or duplicated messages. */
export const play: StatefulTest<typeof Answer> = {
  begin({ newClient, onInput }, { pick }) {
    let client = newClient(7, pick([1, 3, 5]));
    let term = 0;
    /** The client's last offered bid, and its last connect request whose session has ended. */
    let [offered, ended] = [0, 0];
    return (draw) => {
      const kinds = ['bid', 'answer', 'session', 'new leader', 'time-out', 'closed'] as const;
      const { members, lastConnect } = client;
      /** Picks an ID up to `last`, usually `last` itself. */
      const oneOf = (last: number) => (draw.chance(0.7) ? last : 1 + draw.integer(last));
      const leaderOf = (leadershipTermId: number) => ({
        leadershipTermId,
        leaderMemberId: leadershipTermId % members,
      });
      const event = (code: Answer.SessionEvent['code'], connect: number, correlationId = connect) =>
        ({
          kind: 'SessionEvent',
          code,
          correlationId,
          clusterSessionId: 100 + connect,
          ...leaderOf(term),
        }) as const;
      const inputFor = (kind: (typeof kinds)[number]): Answer.Input => {
        if (kind === 'time-out') return { kind };
        if (kind === 'answer' && offered > 0) {
          const correlationId = oneOf(offered);
          const accepted = correlationId % 3 > 0;
          return { kind, answer: { correlationId, accepted, bestPrice: 10 * correlationId } };
        }
        if (kind === 'bid' || kind === 'answer' || lastConnect === 0)
          return { kind: 'bid', raise: 1 + draw.integer(9) };
        const connect = oneOf(lastConnect);
        if (kind === 'session')
          return event(
            connect <= ended ? 'ERROR' : (['OK', 'OK', 'REDIRECT', 'ERROR'] as const)[connect % 4]!,
            connect,
          );
        if (kind === 'closed') {
          ended = Math.max(ended, connect);
          return event('CLOSED', connect, -1);
        }
        if (draw.chance(0.7)) term += 1 + draw.integer(2);
        const known = Math.max(0, term - draw.pick([0, 0, 1, 3]));
        return { kind: 'NewLeaderEvent', clusterSessionId: 100 + connect, ...leaderOf(known) };
      };
      const reaction = onInput(client, inputFor(draw.kind(kinds)));
      client = reaction.client;
      for (const effect of reaction.effects) if (effect.kind === 'offer') offered = effect.bid.correlationId;
    };
  },
  observables: {
    onInput({ client, effects }: Answer.Reaction, before: Answer.Client) {
      const sent = effects.filter(({ kind }) => kind === 'connect' || kind === 'offer');
      // A term means nothing without a session.
      const { leadershipTermId } = client.clusterSessionId === null ? before : client;
      return {
        client: { ...client, leadershipTermId },
        sends: sent,
        tells: effects.filter(({ kind }) => kind === 'tell'),
        'asks for a time-out': sent.length === 0 || effects.some(({ kind }) => kind === 'wait'),
      };
    },
  },
};
