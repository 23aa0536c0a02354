import { expect, it } from 'vitest';
import { runToCompletion } from '../../../sim/index.ts';
import { huntNamed } from './hunts.ts';
import { isSolved, judge } from './judge.ts';
import { movesNeeded, tellMoves } from './minimize.ts';

const lighthouse = huntNamed('lighthouse');
const told = (text: string, most?: number) => {
  const moves = runToCompletion(movesNeeded(lighthouse, text, most));
  return moves && tellMoves(moves);
};

const four = 'fire election of n1\nat 5ms fire election of n3\nat 12ms crash n2\nrestart n2';
const nine = `client c1 sends set x 1 to n1\n${four}
at 200ms cut n1 -> n3
at 300ms heal everything
client c2 sends get x to n2
at 400ms crash n3`;

it('says how many moves of an answer are enough', () => {
  expect(told(`${nine}\nuntil 1s`)).toBe('Your scenario has 9 actions. It only needs 4.');
});

it('says that none can be left out only if each was tried', () => {
  expect(told(`${four}\nuntil 1s`)).toBe('Your scenario has 4 actions, and all of them are needed.');
  expect(told(`${four}\nuntil 1s`, 3)).toBe('Your scenario has 4 actions. We didn’t find a shorter one.');
  const shorter = four.split('\n').map((_, at) => four.split('\n').toSpliced(at, 1).join('\n'));
  for (const text of shorter) {
    const judged = judge(lighthouse, `${text}\nuntil 1s`);
    expect('hunted' in judged && isSolved(judged), text).toBe(false);
  }
});

it('says that fewer are not possible only of a single move', () => {
  const moves = runToCompletion(movesNeeded(huntNamed('sluice'), 'partition n1 n2 | n3 n4\nuntil 1s'));
  expect(tellMoves(moves!)).toBe('Your scenario has 1 action, which is the minimum.');
});

it('says nothing about an answer that is not right', () => {
  expect(told('fire election of n1\nuntil 1s')).toBeNull();
  expect(told('fire')).toBeNull();
});
