import { raftSystem, type Message, type Server } from '#course/raft';
import { messagesOf, parseScenario, startScenario } from '#course/sim';

const restartAt = 640; // Try 240.

type Sales = { seat?: number };
const system = raftSystem({ preVote: false, snapshotAfter: 4 });
const scenario = parseScenario(`
  seed 1
  latency 5ms
  fire election of n1
  at 90ms stop n3
  at 100ms client ana sends add seat 1 to n1
  at 200ms client ben sends add seat 1 to n1
  at 300ms client carol sends add seat 1 to n1
  at 400ms client dan sends add seat 1 to n1
  at 500ms client eve sends add seat 1 to n1
  at 600ms client finn sends add seat 1 to n1
  at ${restartAt}ms restart n3
`);
const world = startScenario(system, scenario);

function range(after: number, { length }: readonly unknown[]) {
  if (length === 0) return 'no entries';
  if (length === 1) return `entry ${after + 1}`;
  return `entries ${after + 1} to ${after + length}`;
}

function show(name: string) {
  const { log, machine } = world.state(name) as Server<Sales, string>;
  const entries = range(log.base.index, log.entries);
  console.log(`${name} has ${entries}. Seats sold: ${machine.seat ?? 0}`);
}

world.run({ until: restartAt });
show('n1');
show('n3');
world.run({ until: restartAt + 60 });
for (const sent of messagesOf(world.trace()).values()) {
  if (sent.sentAt < restartAt || sent.from !== 'n1') continue;
  if (sent.to !== 'n3') continue;
  const message = sent.message as Message<Sales, string>;
  if (message.kind === 'InstallSnapshot') {
    const { last } = message.snapshot;
    console.log(`n1 -> n3: InstallSnapshot up to entry ${last.index}`);
  }
  if (message.kind === 'AppendEntries' && message.entries.length > 0)
    console.log(
      'n1 -> n3: AppendEntries with',
      range(message.prevLogIndex, message.entries),
    );
}
show('n3');
