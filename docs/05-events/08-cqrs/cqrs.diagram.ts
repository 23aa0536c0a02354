import { diskSection, routine, type Diagram, type SectionRow } from '../../../src/figures/diagram/diagram.ts';
import type { ClientSnapshot, SystemSnapshot } from '../../../src/figures/diagram/system-snapshot.ts';
import type { Disk } from '../../../src/sim/index.ts';
import type { ProjectionState } from '../../../src/systems/events/projection.ts';
import { cqrsSystem as system } from '../../../src/systems/shop/cqrs.ts';
import type { ReaderState, UserAddresses } from '../../../src/systems/shop/cqrs/reader.ts';
import type { WriteSideTables, CqrsMessage } from '../../../src/systems/shop/cqrs/write-side.ts';
import type { ServiceNodeState } from '../../../src/systems/shop/service-runtime.ts';
import type { ShopReply, ShopRequest } from '../../../src/systems/shop/protocol.ts';

const script = [
  'syncs take 10ms',
  'at 40ms client setup sends create ana in Berlin, DE to users',
  'at 200ms client ana sends move ana to Bonn to users',
];
const lag = 'at 190ms latency 60ms on users -> user-list';

/** Ana's address in one of the two databases, and the version of that database. */
interface Address {
  readonly city: string | undefined;
  readonly version: number;
}
const fromTables = (tables?: WriteSideTables): Address => ({
  city: tables?.rows['ana']?.address,
  version: tables?.position ?? 0,
});
const fromView = (view?: ProjectionState<UserAddresses>): Address => ({
  city: view?.view['ana']?.address,
  version: view?.checkpoint ?? 0,
});
const inWriteDb = (disk: Disk) => fromTables(disk['tables'] as WriteSideTables);
const inReadDb = (disk: Disk) => fromView(disk['view'] as ProjectionState<UserAddresses>);

const formatRow = ({ city, version }: Address) => `${city} v${version}`;
const showDb = ({ city, version }: Address) => ({
  status: `version ${version}`,
  sections: [diskSection([`Ana: ${city}`])],
});

const cityIn = (reply: ShopReply) =>
  reply.kind === 'result' ? /Berlin|Bonn/.exec(reply.lines.join())?.[0] : undefined;
const repliesTo = (now: SystemSnapshot) =>
  now.client<ShopRequest, ShopReply>('ana').done.map(({ reply }) => reply);
const heldQueries = (now: SystemSnapshot) =>
  now.state<ServiceNodeState<ReaderState>>('user-list').state.waiting.length;

const diagram: Diagram = {
  title: 'CQRS: separate write and read models',
  height: { wide: 280, narrow: 500 },
  boxes: [
    {
      id: 'ana',
      name: 'Client',
      kind: 'client',
      wide: [2, 104, 104, 52],
      narrow: [1, 214, 96, 52],
      show({ done }: ClientSnapshot<ShopRequest, ShopReply>) {
        const city = done.map(({ reply }) => cityIn(reply)).findLast(Boolean);
        const hasMoved = done[0]?.reply.kind === 'done';
        return city ? { status: `sees ${city}`, isWrong: hasMoved && city === 'Berlin' } : {};
      },
    },
    {
      id: 'users',
      name: 'Write model',
      kind: 'service',
      wide: [260, 18, 180, 56],
      narrow: [168, 132, 170, 54],
      show: () => ({ status: 'validates commands' }),
    },
    {
      id: 'write-db',
      of: 'users',
      name: 'Write database',
      kind: 'store',
      wide: [578, 2, 140, 88],
      narrow: [183, 1, 140, 88],
      show: (_: unknown, disk) => showDb(inWriteDb(disk)),
      write: (tables: WriteSideTables, key) => (key === 'tables' ? formatRow(fromTables(tables)) : null),
      read: (disk) => formatRow(inWriteDb(disk)),
    },
    {
      id: 'user-list',
      name: 'Read model',
      kind: 'service',
      wide: [260, 162, 180, 116],
      narrow: [168, 252, 170, 116],
      show({ state: { subscription, waiting } }: ServiceNodeState<ReaderState>) {
        const { city, version } = fromView(subscription.sources['users']);
        const held = waiting.map(({ minPosition }): SectionRow => ({
          text: `query needs v${minPosition}`,
          isPending: true,
        }));
        return {
          status: 'answers queries',
          sections: [
            {
              storage: 'memory',
              rows: [{ text: `Ana: ${city} v${version}` }, ...held],
            },
          ],
        };
      },
    },
    {
      id: 'read-db',
      of: 'user-list',
      name: 'Read database',
      kind: 'store',
      wide: [578, 176, 140, 88],
      narrow: [183, 411, 140, 88],
      show: (_: unknown, disk) => showDb(inReadDb(disk)),
      write: (view: ProjectionState<UserAddresses>) => formatRow(fromView(view)),
      read: (disk) => formatRow(inReadDb(disk)),
    },
  ],
  routes: [
    { between: ['ana', 'users'], narrow: [[49, 159]] },
    { between: ['ana', 'user-list'], narrow: [[49, 320]] },
  ],
  arrows: [
    ['ana', 'users', 'commands'],
    ['ana', 'user-list', 'queries'],
    ['users', 'write-db', 'stores'],
    ['users', 'user-list', 'publishes changes'],
    ['user-list', 'read-db', 'stores view'],
  ],
  label(message: ShopRequest | ShopReply | CqrsMessage) {
    switch (message.kind) {
      case 'move-user':
        return { text: `Move to ${message.address}` };
      case 'list-users':
        return {
          text: message.minPosition ? `Address? ≥v${message.minPosition}` : 'Address?',
        };
      case 'events': {
        const last = message.events.at(-1);
        return last
          ? {
              text: `${last.event.data.address} v${last.position}`,
              retryReason: `The read model is still missing version ${last.position}, so the write model sends it again.`,
            }
          : null;
      }
      case 'done':
        return { kind: 'reply', text: `OK v${message.position}` };
      case 'result':
        return { kind: 'reply', text: cityIn(message) ?? 'not found' };
      case 'rejected':
        return { kind: 'reply', text: 'try later' };
      default:
        return null;
    }
  },

  changes(before, after) {
    const [write, read] = [inWriteDb(after.disk('users')), inReadDb(after.disk('user-list'))];
    const replies = repliesTo(after).slice(repliesTo(before).length);
    return [
      write.version > inWriteDb(before.disk('users')).version &&
        `The write model has stored ${write.city} as version ${write.version}, so it confirms the change and publishes it.`,
      read.version > inReadDb(before.disk('user-list')).version &&
        `The change has reached the read model, so its view now has version ${read.version}.`,
      heldQueries(after) > heldQueries(before) &&
        'The query needs a newer version than the read model has, so the read model holds it.',
      ...replies.map((reply) => {
        if (reply.kind === 'done') return routine('The client receives the confirmation.');
        if (reply.kind !== 'result')
          return 'The query fails, because the read model didn’t catch up in time.';
        return cityIn(reply) === write.city
          ? routine(`The client sees ${write.city}, as in the write model.`)
          : `The client sees ${cityIn(reply)}, because the read model answered before it had the change: a **stale read**.`;
      }),
    ];
  },
  outcome(end) {
    const [write, read] = [inWriteDb(end.disk('users')), inReadDb(end.disk('user-list'))];
    const [writes, reads] = [end.isUp('users'), end.isUp('user-list')];
    if (!writes && !reads)
      return {
        kind: 'stalled',
        text: 'Both models are down. Their databases are intact, so restart them to continue.',
      };
    if (!writes)
      return {
        kind: 'stalled',
        text: `Commands fail until you restart the write model. The read model can still answer queries, with ${read.city}${read.version < write.version ? ', which is **stale**' : ''}.`,
      };
    if (!reads)
      return {
        kind: 'stalled',
        text: `Queries fail until you restart the read model. The write model still accepts commands, and has ${write.city}.`,
      };
    if (read.version < write.version) return { kind: 'failed', text: 'The read model never caught up.' };
    const lastRead = repliesTo(end).map(cityIn).findLast(Boolean);
    return {
      kind: 'ok',
      text: `Both models now have ${write.city}, at version ${write.version}.${lastRead && lastRead !== write.city ? ` The client’s query came too early and returned ${lastRead}: the read model is only **eventually consistent**.` : ''}`,
    };
  },

  cases: [
    {
      name: 'Normal case',
      system,
      script: [...script, 'at 240ms client ana sends list users to user-list'],
      steps: [
        {
          at: 199,
          caption:
            '**Commands** change data and go to the write model. **Queries** only read data and go to a separate read model, which keeps its own copy.',
          shows: { 'write-db': 'Ana: Berlin', 'read-db': 'Ana: Berlin' },
        },
        {
          at: 205,
          caption: 'Ana changes her address. That’s a command.',
          shows: { 'ana>users': 'Move to Bonn' },
        },
        {
          at: 215,
          caption: 'The write model validates the command and writes the new address to its database.',
          shows: { 'users>write-db': 'Bonn v2', 'write-db': 'Ana: Berlin' },
        },
        {
          at: 225,
          caption:
            'The change is stored as version 2. The write model confirms it and publishes it, without waiting for the read model.',
          shows: {
            'write-db': ['Ana: Bonn', 'version 2'],
            'users>ana': 'OK v2',
            'users>user-list': 'Bonn v2',
          },
        },
        {
          at: 235,
          caption:
            'Ana already has her confirmation. Only now does the read model update its view, on disk and then in memory. This step is called a **projection**.',
          shows: { 'user-list>read-db': 'Bonn v2' },
        },
        {
          at: 245,
          caption: 'Ana reloads the page. That’s a query, so it never touches the write model.',
          shows: { 'ana>user-list': 'Address?', 'user-list': 'Ana: Bonn v2' },
        },
        {
          at: 255,
          caption: 'The read model returns Bonn from its own copy.',
          shows: { 'user-list>ana': 'Bonn' },
        },
        {
          at: 265,
          caption:
            'The write model confirmed the move without waiting for the read model. Ana sees Bonn only because the change reached the read model’s copy before her query did.',
          shows: { ana: 'sees Bonn' },
        },
      ],
    },
    {
      name: 'Read model lags',
      system,
      script: [...script, lag, 'at 232ms client ana sends list users to user-list'],
      steps: [
        {
          at: 225,
          caption:
            'The write model confirms Ana’s move to Bonn, but this time the change is slow to reach the read model.',
          shows: { 'users>ana': 'OK v2', 'users>user-list': 'Bonn v2' },
        },
        {
          at: 237,
          caption: 'Ana has her confirmation and reloads the page right away.',
          shows: { 'ana>user-list': 'Address?', 'users>user-list': 'Bonn v2' },
          predict: {
            question: 'What does her query return?',
            options: ['Bonn', 'Berlin', 'An error'],
            answer: 1,
          },
        },
        {
          at: 247,
          caption: 'The read model still has version 1 and returns Berlin. This is a **stale read**.',
          shows: { 'user-list>ana': 'Berlin', 'user-list': 'Ana: Berlin v1' },
        },
        {
          at: 285,
          caption: 'The change finally arrives.',
          shows: { 'user-list>read-db': 'Bonn v2' },
        },
        {
          at: 305,
          caption:
            'The two models agree again, but Ana’s page shows her old address. The read model is only **eventually consistent**.',
          shows: { 'read-db': 'Ana: Bonn', ana: 'sees Berlin' },
        },
      ],
    },
    {
      name: 'Read your writes',
      system,
      script: [...script, lag, 'at 232ms client ana sends list users from position 2 to user-list'],
      steps: [
        {
          at: 225,
          caption: 'The change is slow again. Note that the confirmation carries its version, 2.',
          shows: { 'users>ana': 'OK v2', 'users>user-list': 'Bonn v2' },
        },
        {
          at: 237,
          caption: 'This time, Ana’s query asks for at least version 2.',
          shows: { 'ana>user-list': 'Address? ≥v2' },
        },
        {
          at: 247,
          caption: 'The read model has only version 1, so it holds the query.',
          shows: {
            'user-list': ['Ana: Berlin v1', 'query needs v2 (pending)'],
          },
        },
        {
          at: 285,
          caption: 'The change arrives, and the read model stores it.',
          shows: { 'user-list>read-db': 'Bonn v2' },
        },
        {
          at: 295,
          caption: 'Now it has version 2, so it answers the query.',
          shows: { 'user-list>ana': 'Bonn' },
        },
        {
          at: 305,
          caption:
            'Ana sees her own change, because her query waited for version 2. This guarantee is called **read-your-writes**.',
          shows: { ana: 'sees Bonn' },
        },
      ],
    },
  ],
};

export default diagram;
