import { PartitionLeader } from '#solution/total-ordering/high-watermark';
import { keptUnless, note, reply, send, setTimer, type Program, type World } from '#course/sim';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { createReplayer, type MethodCall } from '#systems/harness/total-ordering/replay-calls';
import { wrong, type SystemDescription } from '../../../../src/sim/trace/description.ts';

type Log = readonly string[];
type Message =
  | { readonly kind: 'fetch'; readonly offset: number }
  | { readonly kind: 'fetched'; readonly offset: number; readonly records: Log };

interface Leader {
  readonly records: Log;
  /** The followers that are in sync. */
  readonly inSync: readonly string[];
  readonly calls: readonly MethodCall[];
}

const followers = ['b2', 'b3'];
const maxLagMs = 300;

function withInSync(leader: Leader, inSync: readonly string[]) {
  const isr = ['b1', ...inSync];
  return {
    state: { ...leader, inSync, calls: [...leader.calls, ['onIsrChange', isr] as const] },
    effects: [note(`changes the ISR to ${isr.join(', ')}`)],
  };
}

/** Each follower has a timer, which removes it from the ISR unless it catches up first. */
const leaderWith = (read: (calls: readonly MethodCall[]) => Log): Program<Leader, Message, string> => ({
  init: () => ({ records: [], inSync: followers, calls: [] }),
  step(leader, input) {
    const { records, inSync, calls } = leader;
    if (input.kind === 'start')
      return { state: leader, effects: followers.map((each) => setTimer(each, maxLagMs)) };
    if (input.kind === 'timer')
      return withInSync(
        leader,
        inSync.filter((each) => each !== input.timer),
      );
    if (input.kind === 'request')
      return {
        state: { inSync, records: [...records, input.command], calls: [...calls, ['append', input.command]] },
        effects: [reply(input, { offset: records.length })],
      };
    const { from, message } = input;
    const { offset } = message;
    const respond = (records: Log) => send(from, { kind: 'fetched', offset, records } as const);
    if (from === 'consumer')
      return { state: leader, effects: [respond([...read([...calls, ['read', offset]])])] };
    const state: Leader = { ...leader, calls: [...calls, ['onFollowerFetch', from, offset]] };
    if (offset < records.length) return { state, effects: [respond(records.slice(offset))] };
    const next = inSync.includes(from) ? { state, effects: [] } : withInSync(state, [...inSync, from]);
    return { state: next.state, effects: [...next.effects, setTimer(from, maxLagMs)] };
  },
});

/** A follower or a consumer. It fetches from the end of what it has. */
const reader: Program<Log, Message, string> = {
  init: () => [],
  step(log, input) {
    if (input.kind === 'start' || input.kind === 'timer')
      return {
        state: log,
        effects: [send('b1', { kind: 'fetch', offset: log.length }), setTimer('fetch', 60)],
      };
    if (input.kind !== 'message' || input.message.kind !== 'fetched') return { state: log, effects: [] };
    const { offset, records } = input.message;
    return { state: offset === log.length ? [...log, ...records] : log, effects: [] };
  },
};

const quote = (records: Log) => records.map((record) => `“${record}”`).join(' and ');

const description: SystemDescription<Leader | Log, Message> = {
  legend:
    'The boxes are the records that a broker has stored, or that the consumer has read. The ISR lists the in-sync replicas.',
  names: { consumer: 'the consumer' },
  message: (message) =>
    message.kind === 'fetch'
      ? { text: `fetch from offset ${message.offset}`, drawn: 'routine' }
      : { text: message.records.join(', ') || 'no records', isReply: true },
  response: () => ({ text: 'stored' }),
  state(state, node) {
    const cells = ('records' in state ? state.records : state).map((label) => ({ label }));
    if (!('records' in state)) return { role: node === 'consumer' ? undefined : 'follower', cells };
    return {
      role: 'leader',
      text: `ISR: ${['b1', ...state.inSync].map((id) => id.slice(1)).join(', ')}`,
      cells,
    };
  },
  caption({ node, input, before, after, sent, states }, { name }, nameOf) {
    if (!('records' in after)) {
      const added = quote(after.slice((before as Log).length));
      return added && `${name} ${node === 'consumer' ? 'reads' : 'replicates'} ${added}.`;
    }
    const { records, inSync, calls } = after;
    if (input.kind === 'request') return `${name} appends it at offset ${records.length - 1}.`;
    if (input.kind === 'timer')
      return `${nameOf(input.timer)} hasn’t caught up for ${maxLagMs} ms, so it leaves the ISR.`;
    if (input.kind !== 'message') return '';
    if (input.from[0] !== 'consumer')
      return (
        inSync.length > (before as Leader).inSync.length &&
        `${nameOf(input.from[0]!)} has caught up, so it rejoins the ISR.`
      );
    const returned = sent.flatMap((message) => (message.kind === 'fetched' ? message.records : []));
    const end = input.message.offset + returned.length;
    if (returned.length === 0) {
      const hasFetchedPast = (follower: string) =>
        calls.some(
          ([method, from, offset]) =>
            method === 'onFollowerFetch' && from === follower && Number(offset) > end,
        );
      return (
        inSync.length > 0 &&
        inSync.every(hasFetchedPast) &&
        wrong(
          `withholds ${records[end]}`,
          `${name} returns nothing, although every broker in the ISR has “${records[end]}”.`,
        )
      );
    }
    const returns = `${name} returns ${quote(returned)} to the consumer`;
    const isBehind = (follower: string) => (states[follower] as Log).length < end;
    const behind = inSync.find(isBehind);
    const objection = behind
      ? `${nameOf(behind)} is in the ISR and doesn’t have`
      : followers.every(isBehind) && 'no other broker has';
    return objection
      ? wrong(`returns ${returned.at(-1)}`, `${returns}, although ${objection} “${returned.at(-1)}”.`)
      : `${returns}.`;
  },
};

export const system: ExerciseSystem = {
  about: 'Two followers replicate your leader’s records, and a consumer reads them.',
  description,
  scenario: `seed 8
at 10ms client Ana sends deposit 100 to b1
at 110ms client Ana sends withdraw 80 to b1
at 420ms client Ben sends deposit 5 to b1
at 900ms client Ben sends withdraw 20 to b1
until 2s`,
  faults: [
    { name: 'Cut the follower b3 off permanently', lines: 'at 200ms cut b1 <-> b3', on: true },
    { name: 'Pause the follower b2 for a while', lines: 'at 700ms pause b2\nat 1400ms resume b2', on: true },
    { name: 'Drop one message in five', lines: 'at 0ms loss 20%\nat 1s loss 0%' },
  ],
  build(own, onFallback) {
    const leader = leaderWith(createReplayer(own['PartitionLeader'], PartitionLeader, onFallback));
    return {
      nodes: ['b1', ...followers, 'consumer'],
      program: (node) => (node === 'b1' ? leader : reader) as Program<unknown, unknown>,
      readCommand: (text) => text,
      always: findUnsafeRead,
      inTheEnd(_, world) {
        const unread = (world.state('b1') as Leader).records[logOf(world, 'consumer').length];
        return keptUnless(unread && `The consumer never received “${unread}”.`);
      },
    };
  },
};

const logOf = (world: World, node: string) => world.state(node) as Log;

/** A consumer must not see a record that a failover could remove. */
function findUnsafeRead(world: World): string | undefined {
  const seen = logOf(world, 'consumer');
  const isBehind = (follower: string) => logOf(world, follower).length < seen.length;
  const behind = (world.state('b1') as Leader).inSync.find(isBehind);
  if (behind) return `The consumer read “${seen.at(-1)}” before ${behind} had replicated it.`;
  return followers.every(isBehind) ? `The consumer read “${seen.at(-1)}”, which only b1 has.` : undefined;
}
