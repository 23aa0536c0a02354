import {
  incidentActions,
  servers,
  type IncidentDecision,
  type IncidentAction,
  type Incident,
  type IncidentRole,
} from './incident.ts';
import { countFailedPayments, roundSeconds, type IncidentSample } from './incident-sample.ts';

/** The dashboard that only one role sees. */
export interface RoleDashboard {
  /** Key figures to show above the table, the most important one first. */
  readonly facts: readonly (readonly [value: string, about: string])[];
  readonly columns: readonly string[];
  readonly rows: readonly (readonly [name: string, ...cells: readonly DashboardCell[]])[];
  readonly note?: string;
}

/** `isOdd` marks an abnormal value. */
export interface DashboardCell {
  readonly words: string;
  readonly isOdd?: boolean;
}

export const roleDescriptions: Readonly<Record<IncidentRole, string>> = {
  Customers: 'You see which payments fail, and when.',
  Disks: 'You see each server’s disk latency.',
  Cables: 'You see which servers can reach each other.',
  Servers: 'You see the status that each server reports.',
  Runbook: 'You know what each decision does, and what maintenance is scheduled.',
};

/**
 * Builds a role's dashboard.
 *
 * @param incident only its clock and runbook notes, so that the view can't leak the faults
 */
export function buildRoleDashboard(
  role: IncidentRole,
  incident: Pick<Incident, 'clock' | 'planned'>,
  seconds: readonly IncidentSample[],
  decided: readonly IncidentDecision[],
): RoleDashboard {
  const now = seconds.at(-1)!;
  const before = seconds.at(-1 - roundSeconds);
  switch (role) {
    case 'Customers': {
      const latest = seconds.slice(-roundSeconds);
      const failed = seconds.flatMap(({ payments }, second) =>
        payments.includes('lost') ? [formatTimeOfDay(incident, second)] : [],
      );
      return {
        facts: [
          [
            `${countFailedPayments(latest)} of ${latest.flatMap(({ payments }) => payments).length}`,
            'payments failed in the last ten seconds',
          ],
          ...(failed.length > 0
            ? ([
                [failed[0]!, 'was the first failure'],
                [failed.at(-1)!, 'was the most recent failure'],
              ] as const)
            : []),
          [now.asked, 'is the server that clients try first'],
        ],
        columns: [],
        rows: [],
      };
    }
    case 'Disks':
      return {
        facts: [],
        columns: ['latest fsync', '10 s ago'],
        rows: servers.map((server) => [
          server,
          ...[now, before].map((second): DashboardCell => {
            if (!second?.servers[server].isUp) return { words: '–' };
            const took = second.servers[server].sync;
            return { words: `${took} ms`, isOdd: took > 50 };
          }),
        ]),
      };
    case 'Cables':
      return {
        facts: [],
        columns: servers.map((server) => `to ${server}`),
        rows: servers.map((server) => [
          server,
          ...servers.map((to): DashboardCell => {
            if (to === server) return { words: '' };
            if (!now.servers[server].isUp || !now.servers[to].isUp) return { words: '–' };
            const isOdd = now.servers[server].unreached.includes(to);
            return { words: isOdd ? 'no' : '✓', isOdd };
          }),
        ]),
        note: '✓ means that messages from the row’s server reach the column’s server. – means that one of the two is down.',
      };
    case 'Servers':
      return {
        facts: [],
        columns: ['status', 'term', 'term 10 s ago', 'missing'],
        rows: servers.map((server) => {
          const { isUp, follows, term, lacks } = now.servers[server];
          const termBefore = before?.servers[server].term;
          if (!isUp)
            return [server, { words: 'down', isOdd: true }, { words: '–' }, { words: '–' }, { words: '–' }];
          return [
            server,
            follows === server
              ? { words: 'leader' }
              : follows
                ? { words: `following ${follows}` }
                : { words: 'no leader', isOdd: true },
            { words: String(term), isOdd: term > 1 },
            { words: termBefore === undefined ? '–' : String(termBefore) },
            lacks === 0
              ? { words: 'nothing' }
              : {
                  words: lacks < 10 ? 'a few payments' : `${Math.floor(lacks / 10) * 10}+ payments`,
                  isOdd: true,
                },
          ];
        }),
        note: 'Each election starts a new term.',
      };
    case 'Runbook':
      return {
        facts: [
          [incident.planned, ''],
          ...(decided.includes('postpone') ? ([['Postponed:', 'all scheduled maintenance']] as const) : []),
        ],
        columns: ['effect'],
        rows: (Object.keys(incidentActions) as IncidentAction[]).map((action) => [
          incidentActions[action].name,
          { words: incidentActions[action].does },
        ]),
        note: 'After each decision, ten seconds pass.',
      };
  }
}

/** Formats the time of day, this many seconds into the incident: `0:17:06`. */
export function formatTimeOfDay({ clock }: Pick<Incident, 'clock'>, seconds: number): string {
  const [hour, minute] = clock.split(':').map(Number) as [number, number];
  const all = (hour * 60 + minute) * 60 + seconds;
  const two = (value: number) => String(Math.floor(value) % 60).padStart(2, '0');
  return `${Math.floor(all / 3_600) % 24}:${two(all / 60)}:${two(all)}`;
}
