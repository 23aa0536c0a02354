import type { Input, NodeId } from '#course/sim';
import type * as Answer from './solution.ts';
import type { StatefulTest } from '#suite';

type Happening = Input<Answer.Message, string>;

/**
 * Runs a cluster through hundreds of requests, with delayed, duplicated and lost messages, and one
 * partitioned server.
 */
export const play: StatefulTest<typeof Answer> = {
  begin({ raftNode }, { pick }) {
    const members = ['n1', 'n2', 'n3', 'n4', 'n5'].slice(0, pick([3, 4, 5]));
    const servers = new Map(members.map((name) => [name, raftNode.init(name, members)]));
    const asked: { client: NodeId; request: number; command: string }[] = [];
    let wire: { from: NodeId; to: NodeId; message: Answer.Message }[] = [];
    let away: NodeId | undefined;
    const take = (name: NodeId, input: Happening) => {
      const { state, effects } = raftNode.step(servers.get(name)!, input);
      servers.set(name, state);
      for (const effect of effects)
        if (effect.kind === 'send' && effect.to !== away && name !== away)
          wire.push({ from: name, to: effect.to, message: effect.message });
      wire = wire.slice(-40);
    };
    const clock = 0;
    return (draw) => {
      const kind = draw.kind([
        'ask',
        'ask again',
        'ask a lot',
        'heartbeat',
        'timeout',
        'repeat',
        'overtake',
        'cut off',
      ]);
      const leaders = members.filter((name) => servers.get(name)!.role.kind === 'leader');
      const name = draw.pick(leaders.length > 0 && draw.chance(0.9) ? leaders : members);
      if (kind === 'cut off') away = draw.pick([...members, undefined]);
      else if (wire.length > 0 && (draw.chance(0.7) || kind === 'repeat' || kind === 'overtake')) {
        const at = kind === 'overtake' ? draw.integer(wire.length) : 0;
        const { to, from, message } = wire[at]!;
        if (kind !== 'repeat') wire.splice(at, 1);
        take(to, { kind: 'message', clock, from, message });
      } else if (leaders.length === 0 || kind === 'timeout')
        take(draw.pick(members), { kind: 'timer', clock, timer: 'election' });
      else if (kind === 'heartbeat') take(name, { kind: 'timer', clock, timer: 'heartbeat' });
      else
        for (let left = kind === 'ask a lot' && draw.chance(0.1) ? 120 : 1; left > 0; left--) {
          const request = {
            client: `c${draw.integer(draw.pick([3, 200]))}`,
            request: asked.length + 1,
            command: draw.pick(['add x 1', 'set x 0', 'get x', 'cas x 0 5', `add y ${asked.length}`]),
          };
          asked.push(kind === 'ask again' && asked.length > 0 ? draw.pick(asked) : request);
          take(name, { kind: 'request', clock, ...asked.at(-1)! });
        }
    };
  },
  observables: {
    'raftNode.step': (
      { state, effects }: ReturnType<typeof Answer.raftNode.step>,
      before: Answer.Server,
      input: Happening,
    ) => {
      const timers = {
        'sets the timers': effects
          .flatMap((effect) => (effect.kind === 'setTimer' ? [effect.timer] : []))
          .sort(),
      };
      // Each solution has its own disk format, so the recovered state isn't compared.
      if (input.kind === 'start') return { state: { role: state.role }, ...timers };
      const { currentTerm, votedFor, log, commitIndex, lastApplied, machine, sessions } = state;
      const message = input.kind === 'message' ? input.message : undefined;
      const speaks = effects.findIndex(({ kind }) => kind === 'send' || kind === 'reply');
      const writes = effects.findLastIndex(({ kind }) => /persist|append|sync/.test(kind));
      const isSame = currentTerm === before.currentTerm && votedFor === before.votedFor && log === before.log;
      return {
        state: {
          ...{ currentTerm, votedFor, log, commitIndex, lastApplied, machine, sessions },
          role: roleIn(state),
        },
        ...timers,
        'writes term, vote and log first': isSame || (writes >= 0 && (speaks < 0 || writes < speaks)),
        replies: effects.flatMap((effect) =>
          effect.kind === 'reply'
            ? [{ ...effect, reply: effect.reply.kind === 'refused' ? 'refused' : effect.reply }]
            : [],
        ),
        // After a reply, the leader may send more entries.
        ...(message?.kind !== 'AppendEntriesReply' && {
          sent: effects
            .flatMap((effect) => (effect.kind === 'send' ? [{ to: effect.to, ...effect.message }] : []))
            .map((sent) => {
              if (sent.kind === 'AppendEntries') return { ...sent, ...entriesIn(sent, log) };
              // A leader that was deposed reads only the term.
              return message && message.term < before.currentTerm ? { ...sent, conflict: null } : sent;
            })
            .sort((one, other) => (one.to < other.to ? -1 : 1)),
        }),
      };
    },
  },
};

/** A leader may resend entries, or start with only its latest ones. */
function entriesIn(
  { prevLogIndex, prevLogTerm, entries }: Answer.AppendEntries,
  log: readonly Answer.Entry[],
) {
  const isOfLog = [{ term: prevLogTerm }, ...entries].every(
    ({ term }, at) => term === (log[prevLogIndex + at - 1]?.term ?? 0),
  );
  return {
    prevLogIndex: isOfLog ? 'in the log' : prevLogIndex,
    prevLogTerm: isOfLog ? 'in the log' : prevLogTerm,
    entries: `up to ${prevLogIndex + entries.length}`,
  };
}

/** Votes may be in any order, and nextIndex may be any index after the follower's stored entries. */
function roleIn({ role, log }: Answer.Server) {
  if (role.kind === 'candidate') return { ...role, votes: [...new Set(role.votes)].sort() };
  if (role.kind === 'follower') return role;
  const { matchIndex } = role;
  const nextIndex = Object.entries(role.nextIndex).map(([name, index]) => [
    name,
    index > matchIndex[name]! && index <= log.length + 1 ? 'after matchIndex, and in the log' : index,
  ]);
  return { ...role, nextIndex: Object.fromEntries(nextIndex) as object };
}
