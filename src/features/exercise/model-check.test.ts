import { expect, it } from 'vitest';
import { causesIn } from '../../figures/causes.ts';
import { modelCheck } from '../../systems/harness/index.ts';
import type { RunEvent } from '../../grading/sandbox/runner.ts';
import { startOrders, type OrdersResult } from './model-check.ts';

const exercise = 'in-production/fencing';
const finished: RunEvent = { kind: 'ended', end: { how: 'finished', ms: 1 } };

function told(...events: RunEvent[]): (OrdersResult | string)[] {
  const heard: (OrdersResult | string)[] = [];
  startOrders(
    exercise,
    { [exercise]: '' },
    (_, onEvent) => {
      events.forEach(onEvent);
      return { stop: () => {} };
    },
    (tried) => heard.push(tried),
  );
  return heard;
}

it('gives the shortest run that breaks an answer, and ignores what the answer tells', () => {
  const tried = modelCheck(exercise, { begin: (member: object) => ({ ...member, jobs: [] }) });
  const broken = tried.broken!;
  expect(told({ kind: 'told', value: broken }, { kind: 'told', value: tried }, finished)).toEqual([
    { ...tried, broken: { ...broken, causes: causesIn(broken.trace) } },
  ]);
});

it('says why there is no result', () => {
  expect(told(finished)).toEqual([
    'Your code exited before the model checker finished. Click Check to try again.',
  ]);
});
