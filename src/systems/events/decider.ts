import type { DomainEvent, RecordedEvent } from './event.ts';
import { runDeterministic } from './determinism-guard.ts';

/**
 * The decider pattern (Jérémie Chassaing), in the form that Emmett uses: a command produces events, and the
 * state is computed from them. `decide` rejects a command by throwing `CommandRejected`. `evolve` can't reject an
 * event, because it has already happened.
 */
export interface Decider<State, Command, Event extends DomainEvent> {
  initialState(): State;
  decide(state: State, command: Command): readonly Event[];
  evolve(state: State, event: Event): State;
}

/** Thrown by `decide` for a command that must not take effect. Its message is for the sender of the command. */
export class CommandRejected extends Error {
  override readonly name = 'CommandRejected';
}

/** The state after the events, starting from the initial state or from an earlier one. */
export const fold = <State, Event extends DomainEvent>(
  decider: Evolver<State, Event>,
  events: readonly Event[],
  from: State = initialStateOf(decider),
): State =>
  runDeterministic('evolve', () => events.reduce((state, event) => decider.evolve(state, event), from));

export type Evolver<State, Event extends DomainEvent> = Pick<
  Decider<State, never, Event>,
  'initialState' | 'evolve'
>;

const initialStateOf = <State>(decider: Pick<Decider<State, never, never>, 'initialState'>): State =>
  runDeterministic('initialState', () => decider.initialState());

export type CommandDecision<Event extends DomainEvent> =
  | { readonly kind: 'decided'; readonly events: readonly Event[] }
  | { readonly kind: 'rejected'; readonly reason: string };

/**
 * Runs `decide` without access to clocks or random numbers, and turns a thrown `CommandRejected` into a result. Other
 * errors propagate.
 *
 * @throws NotDeterministic if `decide` reads the time or a random number
 */
export function tryDecide<State, Command, Event extends DomainEvent>(
  decider: Decider<State, Command, Event>,
  state: State,
  command: Command,
): CommandDecision<Event> {
  try {
    return { kind: 'decided', events: runDeterministic('decide', () => decider.decide(state, command)) };
  } catch (error) {
    if (error instanceof Error && error.name === 'CommandRejected')
      return { kind: 'rejected', reason: error.message };
    throw error;
  }
}

/** The state of a stream at some version. It can be deleted, because the events contain the same information. */
export interface Snapshot<State> {
  readonly version: number;
  readonly state: State;
}

/**
 * Rebuilds the state of a stream from all its events, or from a snapshot and the events after it.
 *
 * @param events the events of one stream, in order. Those that the snapshot already contains are skipped
 * @throws Error when an event is missing, because the result would be a state that never existed
 */
export function rehydrate<State, Event extends DomainEvent>(
  decider: Evolver<State, Event>,
  events: readonly RecordedEvent<Event>[],
  snapshot: Snapshot<State> = { version: 0, state: initialStateOf(decider) },
): Snapshot<State> {
  const tail = events.filter(({ version }) => version > snapshot.version);
  tail.forEach((next, index) => assertNextVersion(next, tail[0]!.stream, snapshot.version + index + 1));
  return {
    version: tail.at(-1)?.version ?? snapshot.version,
    state: fold(
      decider,
      tail.map(({ event }) => event),
      snapshot.state,
    ),
  };
}

function assertNextVersion(
  { stream, version }: RecordedEvent,
  expectedStream: string,
  expected: number,
): void {
  if (stream !== expectedStream)
    throw new Error(
      `Found an event from ${stream} while replaying ${expectedStream}. Rebuild a state from only one stream.`,
    );
  if (version !== expected)
    throw new Error(
      `Expected version ${expected} of ${stream} next, but found version ${version}. Reread the stream from version ${expected}, in order and without gaps.`,
    );
}
