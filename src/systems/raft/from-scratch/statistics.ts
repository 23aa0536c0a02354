import { RaftServer } from '#solution/raft/from-scratch';
import { startScenario } from '../../../sim/index.ts';
import { loadAndFailOver, steadyLoad } from './cases.ts';
import { createDriver } from './driver.ts';
import type { ServerClass } from './host.ts';
import { hostedSystem } from './system.ts';

const runs = 9;
const { rounds, clients } = steadyLoad;

/** Describes the cost of a correct server beside the reference's, one sentence per line. */
export function compareWithReference(solution: ServerClass): string[] {
  const results = [solution, RaftServer].map((Server) =>
    Array.from({ length: runs }, (_, index) => measure(Server, index + 1)),
  );
  function compare(name: keyof ReturnType<typeof measure>, digits: number, unit = '') {
    const [actual, reference] = results.map((samples) =>
      samples
        .map((run) => run[name])
        .sort((a, b) => a - b)
        [runs >> 1]!.toFixed(digits),
    );
    return `${actual}${unit} (reference: ${reference}${unit})`;
  }
  return [
    `Failover, from the leader’s crash to the next committed write: ${compare('failoverMs', 0, ' ms')}.`,
    `Messages per commit: ${compare('messages', 1)}.`,
    `Bytes of JSON per commit: ${compare('bytes', 0)}.`,
    `These are medians of ${runs} runs with 3 servers and ${clients} clients, and aren’t graded.`,
  ];
}

function measure(Server: ServerClass, seed: number) {
  const system = hostedSystem(() => Server, { recordsConsole: false });
  const world = startScenario(
    system,
    { title: '', system: 'raft', seed, nodes: [], script: [], until: null },
    { checks: false },
  );
  const [start, crash, end] = loadAndFailOver(createDriver(system, world), () => ({
    at: world.now,
    event: world.recorded,
  }));
  const sent = world
    .trace()
    .events.slice(start.event, crash.event)
    .flatMap((event) =>
      event.kind === 'send' && event.role === 'message' ? [JSON.stringify(event.message)] : [],
    );
  return {
    failoverMs: end.at - crash.at,
    messages: sent.length / (rounds * clients),
    bytes: sent.join('').length / (rounds * clients),
  };
}
