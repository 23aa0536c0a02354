import {
  advanced,
  ask,
  longest,
  newGate,
  tick,
  wakeAt,
  type Gate,
  type Query,
  type Reply,
  type Step,
} from '#solution/events/read-your-writes';
import { keptUnless, reply, send, setTimer, type Program, type System, type Trace } from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';

export const system: ExerciseSystem = {
  about: 'A read model lags behind the event store. Your code decides when to respond to each query.',
  runsOn: ['view'],
  does: 'holds a query until the read model includes the client’s write',
  scenario: `seed 1
latency 5ms to 15ms
at 50ms client ana sends write ana to store
at 60ms client bo sends read ana 1 within 500ms to view
at 100ms client ana sends write ana to store
at 110ms client ana sends read ana 2 within 500ms to view
client bo sends read bo 0 within 500ms to view
client eve sends read ana 1 within 500ms to view
at 200ms client bo sends write bo to store
at 210ms client bo sends read bo 1 within 300ms to view
client ana sends read ana 2 within 0ms to view
at 400ms client ana sends write ana to store
client ana sends read ana 3 within 9000ms to view
client eve sends read ana 4 within 400ms to view
at 600ms client eve sends read bo 2 within 9000ms to view
until 5s`,
  faults: [
    { name: 'Make the read model lag by 150 ms', lines: 'at 0s latency 150ms on store -> view', on: true },
    { name: 'Reorder updates', lines: 'at 0s reordering 50% on store -> view', on: true },
    {
      name: 'Cut the link from the store to the read model',
      lines: 'at 190ms cut store -> view\nat 1s heal store -> view',
    },
    {
      name: 'Send every query twice',
      lines: 'at 0s duplication 100% on ana -> view\nduplication 100% on bo -> view',
    },
  ],
  build(own, onFallback): System {
    const gate = withReferenceFallback(own, reference, onFallback);
    return {
      nodes: ['store', 'view'],
      program: (node) => (node === 'store' ? store : view(gate)),
      readCommand: (text) => text,
      inTheEnd: (trace) => keptUnless(findViolation(trace)),
    };
  },
};
type Versions = Gate['versions'];

const reference = { ask, advanced, tick, wakeAt };

/**
 * Counts the writes to each stream, and sends the versions to the read model. It resends them periodically,
 * in case a message is lost.
 */
const store: Program<Versions, Versions, string, number> = {
  init: () => ({}),
  step(versions, input) {
    if (input.kind === 'request') {
      const [, stream = ''] = input.command.split(' ');
      const version = (versions[stream] ?? 0) + 1;
      return {
        state: { ...versions, [stream]: version },
        effects: [reply(input, version), send('view', { [stream]: version })],
      };
    }
    return { state: versions, effects: [send('view', versions), setTimer('again', 250)] };
  },
};

/** Parses “read ana 2 within 500ms”. */
function parseQuery(text: string, id: string): Query {
  const [, stream = '', version, , timeout = ''] = text.split(' ');
  return { id, stream, version: Number(version), patience: Number.parseInt(timeout) };
}

const view = ({ ask, advanced, tick, wakeAt }: typeof reference): Program<Gate, Versions, string, Reply> => ({
  init: () => newGate,
  step(before, input) {
    let gate = before;
    const replies: Reply[] = [];
    const take = (step: Step) => {
      gate = step.gate;
      replies.push(...step.replies);
    };
    if (input.kind === 'message')
      for (const [stream, version] of Object.entries(input.message)) take(advanced(gate, stream, version));
    take(tick(gate, input.clock));
    if (input.kind === 'request')
      take(ask(gate, parseQuery(input.command, `${input.client}/${input.request}`)));
    const wake = wakeAt(gate);
    return {
      state: gate,
      effects: [
        ...replies.map((each) => {
          const [client = '', request] = each.id.split('/');
          return reply({ client, request: Number(request) }, each);
        }),
        ...(wake === null ? [] : [setTimer('tick', Math.max(1, wake - input.clock))]),
      ],
    };
  },
});

/** Each query gets exactly one response: when the read model reaches the version, or at its timeout. */
function findViolation({ events }: Trace): string | undefined {
  const sent = new Map<number, unknown>();
  const shown: Record<string, number> = {};
  const open = new Map<string, Query & { readonly since: number }>();
  for (const event of events) {
    if (event.kind === 'deliver' && event.node === 'view') {
      const { message, id } = sent.get(event.id) as {
        readonly message: string | Versions;
        readonly id: string;
      };
      if (typeof message === 'string')
        open.set(id, open.get(id) ?? { ...parseQuery(message, id), since: event.at });
      else
        for (const [stream, version] of Object.entries(message))
          shown[stream] = Math.max(version, shown[stream] ?? 0);
    }
    if (event.kind !== 'send') continue;
    sent.set(event.id, { message: event.message, id: `${event.node}/${event.request}` });
    if (event.node !== 'view') continue;
    const { kind, id, version } = event.message as Reply;
    const query = open.get(id);
    const who = event.to;
    if (!query) return `${who} received two responses to one query.`;
    open.delete(id);
    const { stream } = query;
    const isCaughtUp = (shown[stream] ?? 0) >= query.version;
    const waited = event.at - query.since;
    const timeout = Math.min(query.patience, longest);
    const about = `${who} requested version ${query.version} of ${stream}`;
    if (kind === 'answer' && !isCaughtUp)
      return `${about}, but received a response while the read model was at version ${shown[stream] ?? 0}.`;
    if (version !== (shown[stream] ?? 0))
      return `${about}, and the response reported version ${version}, but the read model is at version ${shown[stream] ?? 0}.`;
    if (kind === 'not-yet' && isCaughtUp)
      return `${about}, but received “not yet” although the read model had that version.`;
    if (kind === 'not-yet' && waited < timeout)
      return `${about}, but received “not yet” after ${waited} ms instead of ${timeout} ms.`;
    if (waited > timeout) return `${about}, and waited for ${waited} ms instead of ${timeout} ms.`;
  }
  const [unanswered] = open.values();
  return (
    unanswered &&
    `${unanswered.id.split('/')[0]} requested version ${unanswered.version} of ${unanswered.stream}, but never received a response.`
  );
}
