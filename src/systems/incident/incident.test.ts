import { expect, it } from 'vitest';
import { describeDecisions } from './incident.ts';

it('describes decisions in a sentence', () => {
  expect(describeDecisions('lead n2', 'lead n4', 'lead n5')).toBe('transferred leadership to n2, n4 or n5');
  expect(describeDecisions('wait')).toBe('waited');
});
