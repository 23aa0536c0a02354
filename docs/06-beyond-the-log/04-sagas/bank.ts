import { persist, reply, send, type Program, type Request } from '#course/sim';

/** The coordinator persists each step before sending it. */
export const persistSteps = true;
/** A shard acknowledges a repeated step without applying it again. */
export const deduplicate = false;

export type Shard = { readonly balance: number; readonly seen: string[] };
type Step = { readonly id: string; readonly amount: number };
type Message = Step | 'done';

/** A shard with one account, modeled as a single node. */
export const shard: Program<Shard, Message> = {
  init: () => ({ balance: 100, seen: [] }),
  step(state, input) {
    if (input.kind !== 'message' || input.message === 'done')
      return { state, effects: [] };
    const { id, amount } = input.message;
    const after =
      deduplicate && state.seen.includes(id)
        ? state
        : { balance: state.balance + amount, seen: [...state.seen, id] };
    return { state: after, effects: [send(input.from, 'done')] };
  },
};

type Saga = {
  readonly step: 'debit' | 'credit';
  readonly request: Request<string>;
};

/** Debits €30 from Ana in Berlin, then credits it to Ben in Paris. */
export const coordinator: Program<Saga | null, Message> = {
  init: () => null,
  step(saga, input) {
    if (input.kind === 'start')
      return runStep(input.disk['saga'] as Saga | undefined);
    if (input.kind === 'request')
      return runStep({ step: 'debit', request: input as Request<string> });
    if (input.kind !== 'message' || saga === null)
      return { state: saga, effects: [] };
    return saga.step === 'debit'
      ? runStep({ ...saga, step: 'credit' })
      : { state: null, effects: [reply(saga.request, 'done')] };
  },
};

function runStep(saga: Saga | undefined) {
  if (!saga) return { state: null, effects: [] };
  const save = persistSteps ? [persist('saga', saga)] : [];
  const transferId = `${saga.request.client}-${saga.request.request}`;
  const step =
    saga.step === 'debit'
      ? send('berlin', { id: `${transferId}/debit`, amount: -30 })
      : send('paris', { id: `${transferId}/credit`, amount: 30 });
  return { state: saga, effects: [...save, step] };
}
