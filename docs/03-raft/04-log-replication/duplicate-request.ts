import { standardRules, raftSystem, type Rules } from '#course/raft';
import { parseScenario, runScenario } from '#course/sim';

const truncate = 'always' as 'always' | 'on conflict';

const rules: Partial<Rules> = {
  /** 'always' truncates the log after prevLogIndex, then appends. */
  appendEntries(log, request) {
    const result = standardRules.appendEntries(log, request);
    if (truncate === 'on conflict' || !result.success) return result;
    const before = log.entries.slice(0, request.prevLogIndex - log.base.index);
    const entries = [...before, ...request.entries];
    return { ...result, log: { ...log, entries } };
  },
};
// Basic Raft, without the optional trial election (preVote) of lesson 3.12.
const system = raftSystem({ rules, preVote: false });
const script = `
  seed 1
  latency 10ms
  crash n3
  fire election of n1
  at 25ms client ana sends add ana 50 to n1
  at 45ms client ben sends add ben 20 to n1
  # The request with Ana's payment is delivered again, 40 ms later.
  duplicate message 3 from n1 to n2 after 40ms
  at 100ms crash n1
  at 110ms restart n3
  at 120ms fire election of n2
  until 300ms
`;
if (!['always', 'on conflict'].includes(truncate))
  throw new Error("Unknown value. Set truncate to 'always' or 'on conflict'.");

const { world, trace, failure } = runScenario(
  system,
  parseScenario(script, system),
);
for (const event of trace.events)
  if (event.kind === 'return')
    console.log(`${event.at} ms  payment confirmed to ${event.node}`);
for (const name of world.nodes) {
  const { entries } = world.state(name).log;
  const log = entries.map((e) => (e.kind === 'command' ? e.client : e.kind));
  console.log(`${name} (${world.status(name)}): [${log.join(', ')}]`);
}
console.log(failure?.message ?? 'No safety guarantee was violated.');
console.log(trace);
