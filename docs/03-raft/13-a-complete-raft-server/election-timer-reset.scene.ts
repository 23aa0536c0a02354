import { defineScene, type SceneArrow, type SceneEvent } from '../../../src/figures/scenes/scene.ts';

const electionTimeout = 200;
const delay = 10;
const end = 900;

/** An integration bug: a server resets its election timer even when it rejects a RequestVote. */
export default defineScene({
  description:
    'Three Raft servers need a leader. n3’s log is missing an entry, so n1 and n2 (not shown) reject its vote requests. But they have a bug: even a rejected request resets their 200 ms election timers.',
  goal: 'Drag the handle up to shorten n3’s election timeout until nobody is elected.',
  handles: {
    interval: {
      label: 'n3’s election timeout',
      sign: 'wait',
      on: 'n3',
      start: 300,
      from: 120,
      to: 400,
    },
  },
  play({ interval }) {
    const requestTimes: number[] = [];
    let timeoutAt = electionTimeout;
    for (let at = interval; at + delay < Math.min(timeoutAt, end); at += interval) {
      requestTimes.push(at);
      timeoutAt = at + delay + electionTimeout;
    }
    const leader = timeoutAt < end ? 'n1' : undefined;
    const marks: SceneEvent[] = requestTimes.map((at) => ({
      on: 'n1',
      at: at + delay,
      text: 'resets timer',
    }));
    const arrows: SceneArrow[] = requestTimes.map((at) => ({
      from: 'n3',
      to: 'n1',
      at: [at, at + delay],
      text: 'vote request',
    }));
    marks.push({ on: 'n3', at: interval, text: `timeout: ${interval} ms` });
    if (leader)
      marks.push({
        on: 'n1',
        at: timeoutAt,
        text: 'times out, now leader',
        role: 'leader',
      });
    return {
      time: [80, end + 20],
      actors: [
        {
          name: 'n1',
          role: 'follower',
          note: 'follower',
          result: leader ? 'leader' : 'stuck',
          unit: leader ? `after ${timeoutAt} ms` : 'forever',
          is: leader ? 'good' : 'wrong',
        },
        {
          name: 'n3',
          note: 'log is behind',
          result: String(requestTimes.length),
          unit: 'elections lost',
        },
      ],
      arrows,
      marks,
      isReached: !leader,
      headline: leader ? 'n1 becomes the leader.' : 'No leader is ever elected.',
      sentence: leader
        ? 'n1’s election timer fired before n3 could reset it, and n2 voted for n1.'
        : 'n3 can’t win, and its requests keep resetting the timers of the servers that could.',
    };
  },
});
