import {
  clusterSystem,
  isMember,
  membersOf,
  type Application,
  type ClusterSystem,
} from '../../../src/systems/aeron/cluster.ts';
import type { ClusterMessage } from '../../../src/systems/aeron/messages.ts';
import { clusterInvariants } from '../../../src/systems/aeron/invariants.ts';
import { auction } from '../../../src/systems/aeron/services/auction.ts';
import { timedAuction } from '../../../src/systems/aeron/services/timed-auction.ts';
import { defaultTimings, type Timings } from '../../../src/systems/aeron/timings.ts';
import {
  toCheckResult,
  parseScenario,
  runScenario,
  seededRandom,
  type Effect,
  type RunViolation,
  type CheckResult,
  type Scenario,
} from '../../../src/sim/index.ts';
import { checkFinalState } from './final-state.ts';

export type Program = ReturnType<ClusterSystem['program']>;

const faultsEndMs = 6_000;
const runEndsMs = 14_000;

/**
 * Runs the fuzz case of a seed, and checks the cluster's invariants.
 *
 * @param around wraps each member's program, to plant a bug
 */
export function runFuzzCase(
  seed: number,
  around = (member: Program): Program => member,
): CheckResult<RunViolation> {
  const { application, members, timings, scenario } = generateFuzzCase(seed);
  const system = clusterSystem(application, {
    members,
    timings,
    clients,
    retries: seed % 5 !== 0,
    rejections: seed % 2,
  });
  const checkInvariants = clusterInvariants();
  let violation: string | undefined;
  const watched: ClusterSystem = {
    ...system,
    program(node) {
      const program = system.program(node);
      if (clients.includes(node)) return program;
      return watchEgress(
        around(program),
        () => (violation ??= `${node} answers a client although it is not the leader.`),
      );
    },
    invariant: (world) => violation ?? checkInvariants(world),
    finalCheck: (trace, world) => toCheckResult(checkFinalState(application)(trace, world)),
  };
  return runScenario(watched, scenario(watched), { trace: 'clients', checks: false }).checkResult;
}

/** Reports a member that responds to a client although it isn't the leader. */
const watchEgress = (member: Program, onViolation: () => void): Program => ({
  ...member,
  step(before, input) {
    const step = member.step(before, input);
    const leads = isMember(step.state) && step.state.role === 'leader';
    if (!leads && step.effects.some(isEgress)) onViolation();
    return step;
  },
});

const isEgress = (effect: Effect<ClusterMessage>): boolean =>
  effect.kind === 'send' && effect.message.kind === 'SessionEgress';

const clients = ['c1', 'c2'];

interface FuzzCase {
  readonly application: Application;
  readonly members: number;
  readonly timings: Timings;
  readonly scenario: (system: ClusterSystem) => Scenario;
}

/**
 * Six seconds of crashes, pauses, partitions, loss, duplicates and snapshots, followed by a calm period. Clocks
 * differ.
 */
function generateFuzzCase(seed: number): FuzzCase {
  const random = seededRandom(seed);
  const members = [3, 3, 5, 4, 7][seed % 5]!;
  const isTimed = seed % 2 === 0;
  const hasShortTimeouts = random.chance(0.5);
  const names = membersOf(members);
  const randomTime = (from: number, to: number) => `at ${from + random.integer(to - from)}ms`;
  const lines = [
    `seed ${seed}`,
    `latency 1ms to ${random.pick(hasShortTimeouts ? [5, 10] : [5, 15, 30])}ms`,
    `loss ${random.pick([0, 2, 5])}%`,
    `duplication ${random.pick([0, 5])}%`,
    'reordering 10%',
    ...names.flatMap((name) =>
      random.chance(0.3) ? [`clock of ${name} is ${random.integer(2_000)}ms ahead`] : [],
    ),
    hasShortTimeouts
      ? `crashes every ${random.pick([100, 200, 400])}ms for 10ms to 200ms until ${faultsEndMs}ms`
      : `crashes every ${random.pick([600, 900, 1_500])}ms for 100ms to 900ms until ${faultsEndMs}ms`,
    ...(random.chance(0.5) ? [`pauses every 1500ms for 100ms to 900ms until ${faultsEndMs}ms`] : []),
    `partitions every ${random.pick([300, 900, 1_500])}ms for 100ms to 900ms until ${faultsEndMs}ms`,
    ...(isTimed ? timedRequests(randomTime) : bids),
    ...[1_500, 2_500, 3_500, 4_500].flatMap((at) =>
      names.map((name) => `at ${at}ms fire snapshot of ${name}`),
    ),
    `at ${faultsEndMs + 500}ms loss 0%`,
    `until ${runEndsMs}ms`,
  ];
  return {
    application: isTimed ? timedAuction : auction,
    members,
    timings: hasShortTimeouts ? shortTimings : defaultTimings,
    scenario: (system) => parseScenario(lines.join('\n'), system),
  };
}

/** Timeouts so short that elections happen back to back. */
const shortTimings: Timings = {
  startupCanvassTimeout: 200,
  leaderHeartbeatTimeout: 120,
  leaderHeartbeatInterval: 30,
  electionTimeout: 60,
  electionStatusInterval: 20,
  sessionTimeout: 1_000,
};

/** Every request is different, so that each response belongs to exactly one. */
const bids = Array.from(
  { length: 30 },
  (_, index) =>
    `at ${600 + 180 * index}ms client u${index % 2} sends "bid ${10 + index} by ${index % 2}" to c${1 + (index % 2)}`,
);

function timedRequests(randomTime: (from: number, to: number) => string): string[] {
  return Array.from({ length: 10 }, (_, id) => {
    const from = 600 + 450 * id;
    const requestLine = (at: string, text: string) =>
      `${at} client u${id % 2} sends "${text}" to c${1 + (id % 2)}`;
    return [
      requestLine(`at ${from}ms`, `open ${id} for ${300 + 100 * (id % 4)}ms`),
      requestLine(randomTime(from + 50, from + 300), `bid ${10 * id + 11} by 7 in ${id}`),
      requestLine(randomTime(from + 200, from + 500), `bid ${10 * id + 12} by 8 in ${id}`),
      ...(id % 4 === 3 ? [requestLine(randomTime(from + 100, from + 700), `withdraw ${id}`)] : []),
    ];
  }).flat();
}
