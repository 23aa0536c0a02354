import type { Time, Trace } from '../../../sim/index.ts';
import type { DomainEvent, RecordedEvent } from '../../events/event.ts';
import { catchUp, unread, type Projected, type Projection } from '../../events/projection.ts';
import { read } from '../cqrs/reader.ts';
import { forgetfulUserList, userList, type Homes } from '../cqrs/views.ts';
import type { Tables } from '../cqrs/write-side.ts';
import type { UserRow } from '../domain/tables.ts';
import type { UserEvent } from '../domain/users.ts';
import type { ShopRun } from '../run.ts';
import { eventsOf } from './record.ts';

/** The final list of users, from a projection that did not remove deleted users until it was fixed. */
export type Mended =
  | {
      readonly kind: 'mended';
      /** Without the fix. */
      readonly wrong: readonly string[];
      /**
       * The fixed projection continued from the old checkpoint: later events are right, and earlier ones are still
       * wrong.
       */
      readonly readOn: readonly string[];
      /** The fixed projection started again from the first event, so that the past is right, too. */
      readonly rebuilt: readonly string[];
    }
  | { readonly kind: 'nothing-to-rebuild'; readonly sentence: string };

type Past = Pick<ShopRun, 'architecture' | 'trace'>;

export function fixProjection({ architecture, trace }: Past, at: Time): Mended {
  switch (architecture.name) {
    case 'event-sourcing': {
      const facts = eventsOf<UserEvent>(trace, 'users');
      const before = eventsOf<UserEvent>(trace, 'users', at).length;
      return mend(forgetfulDirectory, directory, facts, before, readOn(directory, facts));
    }
    case 'cqrs': {
      const written = tablesOf(trace);
      const changes = written.map(({ tables }) => tables.outbox.at(-1)!);
      const before = written.filter((each) => each.at <= at).length;
      const rows = written.at(-1)?.tables.rows ?? {};
      // Changes are deleted once every reader has processed them. A view can also be built from the rows alone.
      const { view } = read(userList.projection, rows).projected;
      return mend(forgetfulUserList.projection, userList.projection, changes, before, view);
    }
    case 'notification':
    case 'carried-state':
    case 'command-sourcing':
      return {
        kind: 'nothing-to-rebuild',
        sentence: 'The list of users comes directly from the user service, so there is no read model to fix.',
      };
  }
}

function mend<Event extends DomainEvent>(
  wrong: Projection<Homes, Event>,
  right: Projection<Homes, Event>,
  events: readonly RecordedEvent<Event>[],
  before: number,
  rebuilt: Homes,
): Mended {
  const stopped = { view: readOn(wrong, events.slice(0, before)), checkpoint: before };
  return {
    kind: 'mended',
    wrong: userList.lines(readOn(wrong, events)),
    readOn: userList.lines(readOn(right, events, stopped)),
    rebuilt: userList.lines(rebuilt),
  };
}

const readOn = <Event extends DomainEvent>(
  projection: Projection<Homes, Event>,
  events: readonly RecordedEvent<Event>[],
  from: Projected<Homes> = unread(projection),
): Homes => catchUp(projection, from, events).projected.view;

const forgetfulDirectory: Projection<Homes, UserEvent> = {
  initialView: () => ({}),
  project(view, { stream, event: { type, data } }) {
    if (type === 'UserCreated') return { ...view, [stream]: data };
    const home = view[stream];
    return type === 'UserMoved' && home ? { ...view, [stream]: { ...home, address: data.address } } : view;
  },
};

const directory: Projection<Homes, UserEvent> = {
  ...forgetfulDirectory,
  project(view, recorded) {
    if (recorded.event.type !== 'UserDeleted') return forgetfulDirectory.project(view, recorded);
    return Object.fromEntries(Object.entries(view).filter(([key]) => key !== recorded.stream));
  },
};

const tablesOf = ({ events }: Trace) =>
  events.flatMap((event) =>
    event.kind === 'write' && event.node === 'users' && event.key === 'tables'
      ? [{ at: event.at, tables: event.value as Tables<UserRow> }]
      : [],
  );
