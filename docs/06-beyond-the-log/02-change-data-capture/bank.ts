import { append, persist, reply, send, setTimer } from '#course/sim';
import type { Program, Request, System } from '#course/sim';

/** How payment events reach the shop. */
export type Strategy = 'dual-write' | 'polling' | 'cdc';

interface Row {
  /** Assigned on insert, before the commit, like a sequence value. */
  readonly id: number;
  readonly customer: string;
}

interface Bank {
  readonly lastId: number;
  readonly open: readonly (Row & { readonly request: Request<unknown> })[];
  /** Committed rows, in commit order. */
  readonly rows: readonly Row[];
  /** The relay's checkpoint: a row ID when polling, a log position with CDC. */
  readonly checkpoint: number;
}

const empty: Bank = { lastId: 0, open: [], rows: [], checkpoint: 0 };

const service = (strategy: Strategy): Program<Bank, string> => ({
  init: () => empty,
  step(bank, input) {
    if (input.kind === 'start') {
      const disk = input.disk as Partial<Bank>;
      const lastId = Math.max(0, ...(disk.rows ?? []).map((row) => row.id));
      return { state: { ...empty, lastId, ...disk }, effects: [poll] };
    }
    if (input.kind === 'request') {
      const id = bank.lastId + 1;
      const row = { id, customer: input.client, request: input };
      const duration = Number(String(input.command).split(' ')[1]);
      return {
        state: { ...bank, lastId: id, open: [...bank.open, row] },
        effects: [setTimer(`commit ${id}`, duration)],
      };
    }
    if (input.kind !== 'timer') return { state: bank, effects: [] };
    if (input.timer === 'poll') return relay(strategy, bank);

    const tx = bank.open.find((row) => input.timer === `commit ${row.id}`);
    if (!tx) return { state: bank, effects: [] };
    const { request, ...row } = tx;
    return {
      state: { ...bank, rows: [...bank.rows, row] },
      effects: [
        append('rows', row),
        ...(strategy === 'dual-write' ? [send('shop', row.customer)] : []),
        reply(request, 'paid'),
      ],
    };
  },
});

const poll = setTimer('poll', 20);

/** Publishes new rows, and then saves its checkpoint. */
function relay(strategy: Strategy, bank: Bank) {
  if (strategy === 'dual-write') return { state: bank, effects: [] };
  const { rows } = bank;
  const newRows =
    strategy === 'polling'
      ? rows.filter(({ id }) => id > bank.checkpoint)
      : rows.slice(bank.checkpoint);
  const checkpoint =
    strategy === 'polling'
      ? Math.max(bank.checkpoint, ...newRows.map(({ id }) => id))
      : rows.length;
  return {
    state: { ...bank, checkpoint },
    effects: [
      ...newRows.map(({ customer }) => send('shop', customer)),
      persist('checkpoint', checkpoint),
      poll,
    ],
  };
}

/** Records every event that it receives. */
const shop: Program<readonly string[], string> = {
  init: () => [],
  step: (received, input) => ({
    state: input.kind === 'message' ? [...received, input.message] : received,
    effects: [],
  }),
};

export const bankAndShop = (strategy: Strategy): System => {
  if (!['dual-write', 'polling', 'cdc'].includes(strategy))
    throw new Error("Set strategy to 'dual-write', 'polling' or 'cdc'.");
  return {
    nodes: ['bank', 'shop'],
    program: (node) =>
      (node === 'bank' ? service(strategy) : shop) as Program<unknown, unknown>,
    readCommand: (text) => text,
  };
};
