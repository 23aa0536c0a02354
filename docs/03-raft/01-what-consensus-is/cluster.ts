import { raftSystem } from '#course/raft';
import { parseScenario, startScenario } from '#course/sim';
import { printChanges } from './print-changes.ts';

const scenario = parseScenario(`
  seed 1
  latency 10ms
  # at 300ms crash n2
  # at 300ms crash n3
  at 400ms client Tom sends set seat 14 to n1
`);

// Basic Raft, without the optional trial election (preVote) of lesson 3.12.
const cluster = raftSystem({ servers: ['n1', 'n2', 'n3'], preVote: false });
const world = startScenario(cluster, scenario);
world.run({ until: 500 });
printChanges(world.trace());
