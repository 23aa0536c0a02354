import { expect, it } from 'vitest';
import { tellDecision } from './incident.ts';

it('tells decisions in a sentence', () => {
  expect(tellDecision('lead n2', 'lead n4', 'lead n5')).toBe('transferred leadership to n2, n4 or n5');
  expect(tellDecision('wait')).toBe('waited');
});
