import { describe, expect, it } from 'vitest';
import { lessonFiles } from '../../src/grading/cli/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { incidents } from '../../src/systems/incident/index.ts';
import { simulateIncident } from '../../src/systems/incident/simulate.ts';
import {
  possibleDecisions,
  roles,
  type IncidentCause,
  type IncidentDecision,
} from '../../src/systems/incident/incident.ts';
import { countFailedPayments, roundCount } from '../../src/systems/incident/incident-sample.ts';
import { buildRoleDashboard } from '../../src/systems/incident/role-dashboards.ts';
import { lessonPath } from '../../src/features/course/catalogue-types-and-paths.ts';
import { cachedTest } from './cached.ts';

const sources = ['test/course/incident.test.ts', 'src/systems/incident', 'src/systems/raft', 'src/sim'];

const failedPayments = (cause: IncidentCause, ...decided: IncidentDecision[]) =>
  countFailedPayments(simulateIncident(cause, decided, roundCount).seconds);

describe.each(incidents.map((incident) => [incident.id, incident] as const))(
  'the incident “%s”',
  (id, incident) => {
    it('can be ended by one decision but not by waiting, and no role alone sees its cause', () =>
      cachedTest(`incident-${id}`, sources, () => {
        const waiting = failedPayments(incident);
        const [best, minFailed] = possibleDecisions
          .map((decision) => [decision, failedPayments(incident, decision)] as const)
          .toSorted(([, one], [, other]) => one - other)[0]!;
        expect(waiting, 'This incident does little harm without any action.').toBeGreaterThan(50);
        expect(minFailed, 'No decision resolves this incident.').toBeLessThan(waiting / 4);
        for (const role of roles) {
          const sign = incident.signs.find((each) => each.role === role);
          const other: IncidentCause = { ...incident, ...(sign?.same ?? { faults: '' }) };
          const dashboardFor = (cause: IncidentCause) =>
            buildRoleDashboard(role, incident, simulateIncident(cause, []).seconds, []);
          const instead = sign ? 'the incident in `same`' : 'normal operation';
          expect(dashboardFor(other), `${role} can tell this incident from ${instead}.`).toEqual(
            dashboardFor(incident),
          );
          expect(failedPayments(other, best), `“${best}” also helps in ${instead}.`).toBeGreaterThanOrEqual(
            failedPayments(other) * 0.9,
          );
        }
      }));

    it('leads to lessons that exist', () => {
      expect(lessonFiles(repoRoot).map(lessonPath)).toEqual(expect.arrayContaining([...incident.lessons]));
    });
  },
);

it('names the state of a cluster after its decisions', () => {
  const [incident] = incidents;
  expect(simulateIncident(incident!, ['lead n2'])).toEqual(simulateIncident(incident!, ['lead n2']));
  const names = possibleDecisions.map((decision) => simulateIncident(incident!, [decision]).state);
  expect(new Set(names).size).toBe(possibleDecisions.length);
});
