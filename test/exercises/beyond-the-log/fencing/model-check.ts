import { PriceDatabase } from '#solution/beyond-the-log/fencing';
import { persist, send, type Program } from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseModelCheck, ModelInstance, GlobalState } from '#systems/harness/model-spec';
import {
  earlierSteps,
  effectsOf,
  wrong,
  type SystemDescription,
} from '../../../../src/sim/trace/description.ts';

/** A read, or with `euros` a write. */
interface Request {
  readonly kind: 'read' | 'write';
  readonly token: number;
  readonly euros?: number;
}

type Result = number | 'written' | 'rejected';
type Message = Request | { readonly kind: 'response'; readonly result: Result };
type AnyProgram = Program<unknown, unknown>;

const [oldPrice, typo] = [100, 10];

const description: SystemDescription<Leader | Database, Message> = {
  legend:
    'n1 is the old leader, with fencing token 1, and n2 the new one, with token 2. Both set the price of a lamp.',
  names: { database: 'the database' },
  message(message) {
    if (message.kind === 'response')
      return {
        text: typeof message.result === 'number' ? `€${message.result}` : message.result,
        isReply: true,
      };
    return {
      text: `${message.kind === 'read' ? 'read' : `write €${message.euros}`}, token ${message.token}`,
      visibility: 'always',
    };
  },
  state: (state, _, { price = oldPrice, token = 0 }) => ({
    text: 'status' in state ? state.status : `on disk: €${String(price)}, token ${String(token)}`,
  }),
  caption(step, { name }) {
    const { input, before, after, sent } = step;
    const hasAcceptedToken2 = earlierSteps(step).some(
      ({ input, effects }) => input.kind === 'message' && input.from[0] === 'n2' && effects.length > 0,
    );
    if (input.kind === 'start' && hasAcceptedToken2 && 'diskAtStart' in after && after.diskAtStart.token < 2)
      return wrong(
        'token 2 lost',
        `It had accepted token 2, but its disk has token ${after.diskAtStart.token}.`,
      );
    if (input.kind !== 'message') return '';
    const { message } = input;
    if (message.kind === 'response') {
      if (typeof message.result !== 'number' || (before as Leader).status !== 'reading') return '';
      return `${name} reads €${message.result}, ${(after as Leader).status === 'finished' ? 'which is already its price, so it has finished' : 'and sends its own price'}.`;
    }
    const request = `the ${message.kind} with token ${message.token}`;
    const writes = effectsOf(step, 'write');
    const saved = writes
      .map(({ key, value }) => (key === 'token' ? `token ${String(value)}` : `€${String(value)}`))
      .join(' and then ');
    const savedToken = Number(writes.findLast(({ key }) => key === 'token')?.value);
    if (sent.some((each) => each.kind === 'response' && each.result === 'rejected'))
      return message.token === 2
        ? wrong('rejects token 2', `${name} rejects ${request}, although no request has had a higher token.`)
        : [
            `${name} rejects ${request}${saved && `, but saves ${saved} to disk`}.`,
            hasAcceptedToken2 &&
              savedToken < 2 &&
              wrong('token lowered', 'That replaces token 2, which it had accepted.'),
          ];
    const isStale = message.token === 1 && hasAcceptedToken2;
    return [
      `${name} accepts ${request}, and saves ${saved || 'nothing'} to disk.`,
      isStale && wrong('accepts token 1', 'It had already accepted a request with token 2.'),
      savedToken > 2 && wrong(`saves token ${savedToken}`, 'That’s higher than the new leader’s token.'),
    ];
  },
};

export const modelCheckSpec: ExerciseModelCheck = {
  subject: 'a leader change',
  description,
  bounds: 'two leaders, one crash, one duplicated message',
  models(own, onFallback) {
    const Own = own['PriceDatabase'] as typeof PriceDatabase | undefined;
    const { PriceDatabase: handle } = withReferenceFallback(
      { PriceDatabase: Own && replayWith(Own) },
      { PriceDatabase: replayWith(PriceDatabase) },
      onFallback,
    );
    const world = (correctedPrice: number, firstRequest: Request['kind']): ModelInstance => ({
      nodes: {
        n1: leader(1, typo, 'read') as AnyProgram,
        database: database(handle) as AnyProgram,
        n2: leader(2, correctedPrice, firstRequest) as AnyProgram,
      },
      canCrashMidStep: true,
      faults: { crashes: { database: 1 }, copies: 1 },
      violation: (at) => findViolation(at, correctedPrice),
    });
    return [world(oldPrice, 'write'), world(oldPrice, 'read'), world(110, 'write'), world(110, 'read')];
  },
};

function findViolation({ nodes }: GlobalState, correctedPrice: number): string | null {
  const { status } = nodes['n2']!.state as Leader;
  if (status === 'rejected') return 'n2 is the latest leader, but the database rejected its request.';
  const { replacedPrice } = nodes['database']!.state as Database;
  if (replacedPrice === correctedPrice && correctedPrice !== oldPrice)
    return `n1 replaced n2’s price of €${correctedPrice} with €${typo}.`;
  const price = nodes['database']!.disk['price'] ?? oldPrice;
  return status === 'finished' && price !== correctedPrice
    ? `n2 has finished its job, but the lamp costs €${String(price)} instead of €${correctedPrice}.`
    : null;
}

interface Leader {
  readonly status: 'reading' | 'writing' | 'finished' | 'rejected';
}

/** The price job: it writes the supplier's price, unless it has read that the database already has it. */
function leader(token: number, euros: number, firstRequest: Request['kind']): Program<Leader, Message> {
  const request = (kind: Request['kind']) => ({
    state: { status: kind === 'read' ? 'reading' : 'writing' } as const,
    effects: [send('database', { kind, token, ...(kind === 'write' && { euros }) })],
  });
  return {
    init: () => request(firstRequest).state,
    step(state, input) {
      if (input.kind === 'start') return request(firstRequest);
      if (input.kind !== 'message' || input.message.kind !== 'response') return { state, effects: [] };
      const { result } = input.message;
      if (result === 'rejected') return { state: { status: 'rejected' }, effects: [] };
      if (result !== 'written' && state.status !== 'reading') return { state, effects: [] };
      if (result === 'written' || result === euros) return { state: { status: 'finished' }, effects: [] };
      return request('write');
    },
  };
}

interface DiskContents {
  readonly price: number;
  readonly token: number;
}

interface Database {
  readonly diskAtStart: DiskContents;
  /** Those since the start. */
  readonly requests: readonly Request[];
  /** The price that the typo replaced in the latest request, if it did. */
  readonly replacedPrice: number | null;
}

/**
 * A node's state has to be plain data, so each step replays the requests into a new instance. Returns what the
 * last request found, saved and returned.
 */
const replayWith =
  (Class: typeof PriceDatabase) => (diskAtStart: DiskContents, requests: readonly Request[]) => {
    const disk = { ...diskAtStart };
    const last = { priceBefore: disk.price, saves: [] as [string, number][], result: 'rejected' as Result };
    const save = (key: keyof DiskContents) => (value: number) =>
      void last.saves.push([key, (disk[key] = value)]);
    const instance = new Class({
      loadPrice: () => disk.price,
      savePrice: save('price'),
      loadToken: () => disk.token,
      saveToken: save('token'),
    });
    for (const { token, euros } of requests) {
      [last.priceBefore, last.saves] = [disk.price, []];
      last.result = euros === undefined ? instance.read(token) : instance.write(token, euros);
    }
    return { ...last, priceAfter: disk.price };
  };

const started = (disk: Partial<DiskContents>): Database => ({
  diskAtStart: { price: oldPrice, token: 0, ...disk },
  requests: [],
  replacedPrice: null,
});

const database = (handle: ReturnType<typeof replayWith>): Program<Database, Message> => ({
  init: () => started({}),
  step(state, input) {
    if (input.kind === 'start') return { state: started(input.disk), effects: [] };
    if (input.kind !== 'message' || input.message.kind === 'response') return { state, effects: [] };
    const requests = [...state.requests, input.message];
    const { priceBefore, priceAfter, saves, result } = handle(state.diskAtStart, requests);
    return {
      state: { ...state, requests, replacedPrice: priceAfter === typo ? priceBefore : null },
      effects: [
        ...saves.map(([key, value]) => persist(key, value)),
        send(input.from, { kind: 'response', result }),
      ],
    };
  },
});
