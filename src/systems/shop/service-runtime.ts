import {
  cancelTimer,
  reply,
  send,
  setTimer,
  type Disk,
  type Effect,
  type NodeId,
  type Program,
  type Request,
} from '../../sim/index.ts';
import { requestId, type KnownUser } from './architecture.ts';
import { customerOf, type Customer, type OrderCommand } from './domain/orders.ts';
import { isQuery, notMine, owners } from './domain/requests.ts';
import { linesOf, refer, type Reference, type Row } from './domain/rows.ts';
import type { UserCommand } from './domain/users.ts';
import type { ShopCommand, ShopQuery, ShopReply, ShopRequest } from './protocol.ts';

/**
 * A service defines what it stores, and what it derives from that. The shell around it is the same in all shops. A
 * crash between any two effects loses nothing and repeats nothing, because the shell
 *
 * - writes before it sends: in each step, the writes come before the messages;
 * - repeats each message in the outbox until it is confirmed;
 * - recognises duplicates: every command and every question has an id.
 */
export interface Service<State, Message = never> {
  /** Restores the state from the disk, at each start. */
  open(disk: Disk): Step<State, Message>;
  /** The rows that the service owns. Others can ask for one row, and queries are answered from all of them. */
  rows?(state: State): readonly Row[];
  /** Replaces that answer, for a service that answers differently or later. */
  query?(state: State, query: ShopQuery, from: Client): Step<State, Message>;

  /** The reply to a command that was handled before. */
  replyTo?(state: State, id: string): ShopReply | undefined;
  /**
   * The customer, from the service's own state. Without this function, the shell asks `users` before it handles an
   * order.
   */
  customer?(state: State, user: string): Customer;
  handle?(state: State, command: Command, id: string): Handled<State, Message>;

  receive?(state: State, message: Message | Answer, from: NodeId): Step<State, Message>;
  /**
   * Messages that others have not confirmed yet. A letter is sent when it is new, and again until the state no longer
   * contains it.
   */
  outbox?(state: State): readonly Letter<Message | Question>[];
  /** Manual work, which takes time. Each job is a timer, and the shell calls `fire` when the job is finished. */
  jobs?(state: State): readonly string[];
  fire?(state: State, timer: string): Step<State, Message>;
}

export interface Step<State, Message = never> {
  readonly state: State;
  readonly effects: readonly Effect<Message, ShopReply>[];
}

export interface Handled<State, Message = never> extends Step<State, Message> {
  readonly reply: ShopReply;
}

/** A client, and the number of its request. */
export type Client = Pick<Request<unknown>, 'client' | 'request'>;

/** A command from a client, with everything that is needed to decide on it. */
export type Command = UserCommand | Extract<OrderCommand, { readonly kind: ShopCommand['kind'] }>;

export interface Letter<Message> {
  readonly id: string;
  readonly to: NodeId;
  readonly message: Message;
}

/** Asks an owner for the current state of a row. */
export interface Question {
  readonly kind: 'ask';
  /** The id of the question, which the answer repeats. */
  readonly id: string;
  readonly about: Reference;
  readonly correlationId: string;
}

export interface Answer extends Omit<Question, 'kind'> {
  readonly kind: 'answer';
  /** Null when the owner has no such row. */
  readonly row: Row | null;
}

export interface Running<State> {
  readonly state: State;
  /**
   * Orders that wait until `users` has answered about their customer. They are only in memory, because a client without
   * an answer asks again.
   */
  readonly waiting: readonly Waiting[];
}

interface Waiting extends Client {
  readonly command: Extract<ShopCommand, { readonly kind: 'place-order' }>;
}

/** In milliseconds. */
const askAgainAfter = 120;
const jobTakes = 40;
const again = 'ask again';

export function runService<State, Message extends { readonly kind: string }>(
  self: NodeId,
  service: Service<State, Message>,
): Program<Running<State>, Message | Question | Answer, ShopRequest, ShopReply> {
  type Now = Running<State>;
  type Effects = readonly Effect<Message | Question | Answer, ShopReply>[];

  const jobsOf = ({ state }: Now) => service.jobs?.(state) ?? [];
  const outboxOf = ({ state, waiting }: Now) => [
    ...waiting.map((each) => ask(requestId(each), `user ${each.command.user}`, requestId(each))),
    ...(service.outbox?.(state) ?? []),
  ];

  /** Completes a step: sends new letters, and starts new jobs. */
  function settle(before: Now | null, now: Now, writes: Effects, replies: Effects = []) {
    const [sent, open] = [before ? outboxOf(before) : [], outboxOf(now)];
    const [begun, jobs] = [before ? jobsOf(before) : [], jobsOf(now)];
    const [wasOpen, isOpen] = [sent.length > 0, open.length > 0];
    return {
      state: now,
      effects: [
        ...writes,
        ...open.filter(({ id }) => sent.every((each) => each.id !== id)).map(post),
        ...replies,
        ...(isOpen && !wasOpen ? [setTimer(again, askAgainAfter)] : []),
        ...(wasOpen && !isOpen ? [cancelTimer(again)] : []),
        ...jobs.filter((job) => !begun.includes(job)).map((job) => setTimer(job, jobTakes)),
      ],
    };
  }

  function tellAgain(now: Now): Effects {
    const open = outboxOf(now);
    return open.length === 0 ? [] : [...open.map(post), setTimer(again, askAgainAfter)];
  }

  const adopt = (now: Now, { state, effects }: Step<State, Message>) =>
    settle(now, { ...now, state }, effects);

  function handle(before: Now, waiting: Now['waiting'], to: Client, command: Command) {
    const { state, effects, reply: answer } = service.handle!(before.state, command, requestId(to));
    return settle(before, { state, waiting }, effects, [reply(to, answer)]);
  }

  function request(now: Now, to: Client, command: ShopRequest) {
    const { state, waiting } = now;
    const say = (answer: ShopReply) => ({ state: now, effects: [reply(to, answer)] });
    if (isQuery(command) && service.query) return adopt(now, service.query(state, command, to));
    if (owners[command.kind] !== self) return say({ kind: 'refused', sentence: notMine(command) });
    if (isQuery(command)) return say({ kind: 'answer', lines: linesOf(command, service.rows!(state)) });
    const known = service.replyTo?.(state, requestId(to));
    if (known) return say(known);
    if (command.kind !== 'place-order') return handle(now, waiting, to, command);
    const customer = service.customer?.(state, command.user);
    if (customer) return handle(now, waiting, to, { ...command, customer });
    const others = waiting.filter((each) => requestId(each) !== requestId(to));
    return settle(now, { state, waiting: [...others, { ...to, command }] }, []);
  }

  function message(now: Now, from: NodeId, heard: Message | Question | Answer) {
    if (isQuestion(heard)) {
      const row = service.rows?.(now.state).find((each) => refer(each) === heard.about) ?? null;
      return { state: now, effects: [send(from, { ...heard, kind: 'answer', row } as const)] };
    }
    const asked = isAnswer(heard) && now.waiting.find((each) => requestId(each) === heard.id);
    if (!asked)
      return service.receive
        ? adopt(now, service.receive(now.state, heard, from))
        : { state: now, effects: [] };
    const customer = customerOf((heard as Answer).row as KnownUser | null);
    const others = now.waiting.filter((each) => each !== asked);
    return handle(now, others, asked, { ...asked.command, customer });
  }

  return {
    init: () => ({ state: service.open({}).state, waiting: [] }),

    step(now, input) {
      switch (input.kind) {
        case 'start': {
          const { state, effects } = service.open(input.disk);
          return settle(null, { state, waiting: [] }, effects);
        }
        case 'request':
          return request(now, { client: input.client, request: input.request }, input.command);
        case 'message':
          return message(now, input.from, input.message);
        case 'timer':
          if (input.timer === again) return { state: now, effects: tellAgain(now) };
          return service.fire
            ? adopt(now, service.fire(now.state, input.timer))
            : { state: now, effects: [] };
      }
    },
  };
}

/** A question is a letter, and so it is repeated: the owner may be down. */
export const ask = (id: string, about: Reference, correlationId: string): Letter<Question> => ({
  id,
  to: ownerOf[about.split(' ')[0] as keyof typeof ownerOf],
  message: { kind: 'ask', id, about, correlationId },
});

const ownerOf = { user: 'users', order: 'orders', tax: 'taxes' };

const post = <Message>({ to, message }: Letter<Message>) => send(to, message);

const isQuestion = (message: { readonly kind: string }): message is Question => message.kind === 'ask';
export const isAnswer = (message: { readonly kind: string }): message is Answer => message.kind === 'answer';
