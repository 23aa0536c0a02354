import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

/** Only the other members count, and only positions above the commit position can still move it. */
const seen = ({ acknowledged, ...leader }: Answer.Leader, before: Answer.Leader) => ({
  ...leader,
  acknowledged: Object.fromEntries(
    leader.members
      .filter((member) => member !== leader.self)
      .map((member) => {
        const position = Math.min(acknowledged[member] ?? 0, leader.end);
        return [member, position > before.commit ? position : 'no more than was committed'];
      }),
  ),
});

export const play: StatefulTest<typeof Answer> = {
  observables: { append: seen, acknowledge: seen },
  turns: 80,
  begin({ newLeader, append, acknowledge }, draw) {
    const members = Array.from({ length: 1 + draw.integer(9) }, (_, at) => `n${at}`);
    const end = draw.pick([12, 3_000_000_000]);
    let leader = append(newLeader(draw.pick(members), members, end, end - draw.integer(12)), 1);
    return (draw) => {
      if (draw.kind(['append', 'acknowledge', 'acknowledge']) === 'append')
        leader = append(leader, draw.pick([1, 2, 9]));
      else {
        const position = draw.pick([leader.end, draw.near(leader.commit, leader.acknowledged)]);
        const from = draw.pick([...members, 'a stranger']);
        leader = acknowledge(leader, from, Math.max(0, Math.min(position, leader.end)));
      }
    };
  },
};
