import {
  standardRules,
  retryingClients,
  raftSystem,
  type Reply,
} from '#course/raft';
import { parseScenario, startScenario } from '#course/sim';

// Must a leader commit an entry of its own term before a membership change?
const requireCommitInTerm = false; // Try true.

const cluster = raftSystem({
  servers: ['n1', 'n2', 'n3', 'n4', 'n5'],
  members: ['n1', 'n2', 'n3', 'n4'],
  preVote: false,
  rules: {
    validateChange(log, commitIndex, currentTerm) {
      const reason = standardRules.validateChange(
        log,
        commitIndex,
        currentTerm,
      );
      if (requireCommitInTerm) return reason;
      return reason?.includes('committed nothing') ? null : reason;
    },
  },
});
const system = { ...cluster, clients: { ...retryingClients, retryAfter: 900 } };
const scenario = parseScenario(`
  seed 1
  latency 10ms
  fire election of n1
  at 100ms partition n1 n5 | n2 n3 n4
  client Lea sends add n5 to n1
  at 130ms fire election of n2
  at 145ms cut n2 -> n4
  at 160ms client Max sends remove n1 to n2
  at 210ms heal everything
  partition n1 n4 n5 | n2 n3
  at 250ms fire election of n1
  # Both want the next free seat.
  at 300ms client Mia sends add seat 1 to n1
  at 300ms client Tom sends add seat 1 to n2
`);
const world = startScenario(system, scenario);
world.run({ until: 700 });

for (const event of world.trace().events) {
  if (event.kind !== 'return') continue;
  const reply = event.reply as Reply;
  const response =
    reply.kind === 'done'
      ? `OK ${String(reply.output)}`
      : reply.kind === 'refused'
        ? reply.why
        : 'not the leader';
  console.log(`${event.at} ms: ${event.node} receives: ${response}`);
}
