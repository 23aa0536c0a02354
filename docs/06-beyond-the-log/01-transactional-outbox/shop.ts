import { keyValueStore, raftServer } from '#course/raft';
import type { KeyValueCommand, KeyValues, Server } from '#course/raft';
import { send, setTimer, type Program, type System } from '#course/sim';

export type Sender = 'every replica' | 'leader' | 'outbox';
export type Deduplication = 'none' | 'highest key' | 'all keys';

/** `id` is the idempotency key: the order's log index. */
interface Email {
  readonly id: number;
  readonly to: string;
}
type Member = Server<KeyValues, KeyValueCommand> & {
  /** Emails that have no "sent" entry in the log yet. */
  readonly outbox: readonly Email[];
};

const members = ['n1', 'n2', 'n3'];
const raft = raftServer<KeyValues, KeyValueCommand>(keyValueStore, { members });
const isLeader = ({ role }: Pick<Member, 'role'>) => role.kind === 'leader';
const sendEmail = (email: Email) => send<Email>('provider', email);

/**
 * Relays as soon as it leads. A real leader first waits until it has applied
 * an entry of its own term.
 */
const member = (sender: Sender): Program<Member, Email> => ({
  init: (self) => ({ ...raft.init(self, members), outbox: [] }),
  step(state, input) {
    const hasOutbox = sender === 'outbox';
    if (input.kind === 'timer' && input.timer === 'outbox') {
      const emails = isLeader(state) ? state.outbox.map(sendEmail) : [];
      return { state, effects: [...emails, setTimer('outbox', 100)] };
    }
    // When the provider confirms an email, the leader logs "sent".
    const isSent = input.kind === 'message' && input.from === 'provider';
    if (isSent && !(hasOutbox && isLeader(state)))
      return { state, effects: [] };
    const { state: after, effects } = raft.step(
      state,
      (isSent
        ? {
            kind: 'request',
            clock: input.clock,
            client: `provider ${input.message.id}`,
            request: 1,
            command: `set sent ${input.message.id}`,
          }
        : input) as never,
    );
    let { outbox } = state;
    for (const effect of effects) {
      if (effect.kind !== 'apply') continue;
      const [, key, value] = String(effect.command).split(' ');
      if (key === 'sent')
        outbox = outbox.filter(({ id }) => id !== Number(value));
      else if (key) outbox = [...outbox, { id: effect.position, to: key }];
    }
    const added = outbox.filter((email) => !state.outbox.includes(email));
    const shouldSend = sender === 'every replica' || isLeader(after);
    return {
      state: { ...after, outbox },
      effects: [
        ...(effects.filter(
          (effect) =>
            effect.kind !== 'reply' || !effect.client.startsWith('provider'),
        ) as []),
        ...(shouldSend ? added.map(sendEmail) : []),
        ...(hasOutbox && added.length > 0 ? [setTimer('outbox', 100)] : []),
      ],
    };
  },
});

/** Delivers emails. It confirms duplicates without delivering them. */
const provider = (
  deduplication: Deduplication,
): Program<readonly Email[], Email> => ({
  init: () => [],
  step(delivered, input) {
    if (input.kind !== 'message') return { state: delivered, effects: [] };
    const { message: email, from } = input;
    const isDuplicate =
      (deduplication === 'all keys' &&
        delivered.some(({ id }) => id === email.id)) ||
      (deduplication === 'highest key' &&
        delivered.some(({ id }) => id >= email.id));
    return {
      state: isDuplicate ? delivered : [...delivered, email],
      effects: [send(from, email)],
    };
  },
});

export const shop = (sender: Sender, deduplication: Deduplication): System => {
  if (!['every replica', 'leader', 'outbox'].includes(sender))
    throw new Error("Set sender to 'every replica', 'leader' or 'outbox'.");
  if (!['none', 'highest key', 'all keys'].includes(deduplication))
    throw new Error(
      "Set deduplication to 'none', 'highest key' or 'all keys'.",
    );
  return {
    nodes: [...members, 'provider'],
    program: (node) =>
      (node === 'provider'
        ? provider(deduplication)
        : member(sender)) as Program<unknown, unknown>,
  };
};
