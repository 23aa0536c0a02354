import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

const sent = (id: number, sequence: number, key = 'ana'): Answer.LogRecord => ({
  key,
  value: 'paid',
  producer: { id, sequence },
});
const partition = (isr: readonly string[], records: readonly Answer.LogRecord[] = []): Answer.Partition => ({
  leader: 'b1',
  isr,
  followers: {},
  records,
  highWatermark: 0,
});

export const play: StatefulTest<typeof Answer> = {
  begin({ partitionFor, append, onFollowerFetch, read }, draw) {
    const many = Array.from({ length: 150 }, (_, sequence) => sent(0, sequence));
    let topic: Answer.Topic = draw.pick([
      [partition(['b1', 'b2'], many)],
      [partition(['b1']), partition(['b1', 'b2']), partition(['b1', 'b2', 'b3'])],
      Array.from({ length: 30 }, () => partition(['b1', 'b2'])),
    ]);
    return (draw) => {
      const kind = draw.kind(['send', 'fetch', 'read']);
      if (kind === 'send') {
        const key = `k${draw.integer(40)}`;
        const id = draw.integer(2);
        const { records } = topic[partitionFor(key, topic.length)]!;
        const next = records.filter(({ producer }) => producer?.id === id).length;
        const record = sent(id, draw.pick([next, next, next + 1, draw.integer(next + 1)]), key);
        const { producer: _stamp, ...plain } = record;
        ({ topic } = append(topic, draw.chance(0.9) ? record : plain));
        return;
      }
      const number = draw.integer(topic.length);
      const from = topic[number]!;
      const { length } = from.records;
      const offset = Math.max(0, Math.min(length, draw.pick([length, draw.near(from.followers)])));
      if (kind === 'read') read(from, offset, draw.pick([0, 1, 10, 500]));
      else topic = topic.with(number, onFollowerFetch(from, draw.pick(['b2', 'b3', 'b4']), offset));
    };
  },
};
