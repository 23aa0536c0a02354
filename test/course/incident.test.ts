import { describe, expect, it } from 'vitest';
import { lessonFiles } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { incidents } from '../../src/systems/incident/index.ts';
import { simulateIncident } from '../../src/systems/incident/simulate.ts';
import { decisions, roles, type IncidentCause, type IncidentDecision } from '../../src/systems/incident/incident.ts';
import { countFailedPayments, rounds } from '../../src/systems/incident/sample.ts';
import { dashboardOf } from '../../src/systems/incident/views.ts';
import { lessonPath } from '../../src/features/course/catalogue.ts';
import { cachedTest } from './cached.ts';

const sources = ['test/course/incident.test.ts', 'src/systems/incident', 'src/systems/raft', 'src/sim'];

const lost = (cause: IncidentCause, ...decided: IncidentDecision[]) =>
  countFailedPayments(simulateIncident(cause, decided, rounds).seconds);

describe.each(incidents.map((night) => [night.id, night] as const))('the night “%s”', (id, night) => {
  it('can be ended by one decision but not by waiting, and no role alone sees its cause', () =>
    cachedTest(`incident-${id}`, sources, () => {
      const waiting = lost(night);
      const [best, fewest] = decisions
        .map((decision) => [decision, lost(night, decision)] as const)
        .toSorted(([, one], [, other]) => one - other)[0]!;
      expect(waiting, 'One can sleep through this night.').toBeGreaterThan(50);
      expect(fewest, 'No decision ends this night.').toBeLessThan(waiting / 4);
      for (const role of roles) {
        const sign = night.signs.find((each) => each.role === role);
        const other: IncidentCause = { ...night, ...(sign?.same ?? { faults: '' }) };
        const seen = (cause: IncidentCause) => dashboardOf(role, night, simulateIncident(cause, []).seconds, []);
        const instead = sign ? 'the night in `same`' : 'a quiet night';
        expect(seen(other), `${role} can tell this night from ${instead}.`).toEqual(seen(night));
        expect(lost(other, best), `“${best}” also helps in ${instead}.`).toBeGreaterThanOrEqual(
          lost(other) * 0.9,
        );
      }
    }));

  it('leads to lessons that exist', () => {
    expect(lessonFiles(root).map(lessonPath)).toEqual(expect.arrayContaining([...night.lessons]));
  });
});

it('names the state of a cluster after its decisions', () => {
  const [night] = incidents;
  expect(simulateIncident(night!, ['lead n2'])).toEqual(simulateIncident(night!, ['lead n2']));
  const names = decisions.map((decision) => simulateIncident(night!, [decision]).state);
  expect(new Set(names).size).toBe(decisions.length);
});
