import { expect, it } from 'vitest';
import { createLogFeed } from './log-feed.ts';
import { textLogMachine, type TextLog } from './text-log-machine.ts';
import type { ServerToClientMessage } from './protocol.ts';

const logOf = (...texts: string[]): TextLog =>
  texts.reduce((log, text) => textLogMachine.apply(log, text).state, textLogMachine.initial);

function follower() {
  const read: string[] = [];
  const connection = {
    isUp: () => true,
    send: (value: unknown) => void read.push(...(value as ServerToClientMessage & { texts: string[] }).texts),
  };
  return { connection, read };
}

it('a subscriber gets each entry after its position once', () => {
  const feed = createLogFeed();
  const [early, late] = [follower(), follower()];
  feed.follow(early.connection, 0);
  feed.publish(logOf('a', 'b'));
  feed.follow(late.connection, 1);
  feed.publish(logOf('a', 'b', 'c'));
  expect(early.read).toEqual(['a', 'b', 'c']);
  expect(late.read).toEqual(['b', 'c']);
});

it('a restarted server sends its subscriber only new entries', () => {
  const feed = createLogFeed();
  const { connection, read } = follower();
  feed.follow(connection, 2);
  feed.publish(logOf('a'));
  feed.publish(logOf('a', 'b', 'c'));
  expect(read).toEqual(['c']);
});
