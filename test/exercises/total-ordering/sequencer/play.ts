import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

export const play: StatefulTest<typeof Answer> = {
  turns: 80,
  begin({ newSequencer, onRequest, onMissing, restart }, draw) {
    // About half of the runs start with a long journal.
    const first = draw.pick([1, 3_000_000_000]);
    let journal = Array.from({ length: draw.pick([0, 1_100]) }, (_, at): Answer.Entry => {
      return { client: 'c0', id: at, command: 'buy', sequence: first + at };
    });
    let sequencer = journal.length > 0 ? restart(journal) : newSequencer;
    return (draw) => {
      const kind = draw.kind(['request', 'request', 'retry', 'missing', 'restart', 'cut the journal']);
      if (kind === 'missing') {
        const from = Math.max(1, draw.near(sequencer.next, 1, journal.length));
        onMissing(sequencer, from, from + draw.pick([0, 1, 5, 200]));
      } else if (kind === 'restart') sequencer = restart(journal);
      else if (kind === 'cut the journal') journal = journal.slice(draw.integer(journal.length || 1));
      else {
        const fresh = {
          client: `c${draw.integer(draw.pick([2, 30]))}`,
          id: draw.integer(400),
          command: 'buy',
        };
        const request = kind === 'retry' && journal.length > 0 ? draw.pick(journal) : fresh;
        const { client, id, command } = request;
        const after = onRequest(sequencer, { client, id, command });
        ({ sequencer } = after);
        const written = after.effects.filter((effect) => effect.kind === 'persist');
        journal = [...journal, ...written.map(({ entry }) => entry)];
      }
    };
  },
};
