import { deeds, servers, type Decision, type Deed, type Incident, type Role } from './incident.ts';
import { lostIn, roundSeconds, type Second } from './sample.ts';

/** What a role sees, and nobody else. */
export interface View {
  /** Above the table, the most important one first. */
  readonly facts: readonly (readonly [value: string, about: string])[];
  readonly columns: readonly string[];
  readonly rows: readonly (readonly [name: string, ...cells: readonly Cell[]])[];
  readonly note?: string;
}

/** `isOdd` if it is not as on a quiet night. */
export interface Cell {
  readonly words: string;
  readonly isOdd?: boolean;
}

export const duties: Readonly<Record<Role, string>> = {
  Customers: 'You see which payments fail, and when.',
  Disks: 'You see each server’s disk latency.',
  Cables: 'You see which servers can reach each other.',
  Servers: 'You see the status that each server reports.',
  Runbook: 'You know what each decision does, and what maintenance is scheduled.',
};

/** @param night only its clock and what is planned, because nobody may know the faults */
export function viewOf(
  role: Role,
  night: Pick<Incident, 'clock' | 'planned'>,
  seconds: readonly Second[],
  decided: readonly Decision[],
): View {
  const now = seconds.at(-1)!;
  const before = seconds.at(-1 - roundSeconds);
  switch (role) {
    case 'Customers': {
      const latest = seconds.slice(-roundSeconds);
      const failed = seconds.flatMap(({ payments }, second) =>
        payments.includes('lost') ? [clockAt(night, second)] : [],
      );
      return {
        facts: [
          [
            `${lostIn(latest)} of ${latest.flatMap(({ payments }) => payments).length}`,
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
          ...[now, before].map((second): Cell => {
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
          ...servers.map((to): Cell => {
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
          [night.planned, ''],
          ...(decided.includes('postpone') ? ([['Postponed:', 'all scheduled maintenance']] as const) : []),
        ],
        columns: ['effect'],
        rows: (Object.keys(deeds) as Deed[]).map((deed) => [deeds[deed].name, { words: deeds[deed].does }]),
        note: 'After each decision, ten seconds pass.',
      };
  }
}

/** The time of night after so many seconds: `0:17:06`. */
export function clockAt({ clock }: Pick<Incident, 'clock'>, seconds: number): string {
  const [hour, minute] = clock.split(':').map(Number) as [number, number];
  const all = (hour * 60 + minute) * 60 + seconds;
  const two = (value: number) => String(Math.floor(value) % 60).padStart(2, '0');
  return `${Math.floor(all / 3_600) % 24}:${two(all / 60)}:${two(all)}`;
}
