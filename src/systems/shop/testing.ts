import type { NodeId, ScriptLine, Time, Trace } from '../../sim/index.ts';
import type { ShopArchitecture } from './architecture.ts';
import { findInvariantViolations } from './outcome/invariants.ts';
import { runShop, type ShopRun, type ShopRunOptions } from './run.ts';
import { parseWorkload } from './workloads.ts';

/** One user and two orders: short enough to run once for every point at which a node can crash. */
export const shortWorkload = parseWorkload(
  [10, 'ana', 'create ana in Berlin, DE'],
  [60, 'ana', 'order 1: lamp for 40.00 by ana'],
  [100, 'ana', 'pay 1'],
  [108, 'ana', 'order 2: desk for 100.00 by ana'],
  [160, 'ana', 'move ana to Bonn'],
  [200, 'ana', 'pay 2'],
  [210, 'eve', 'pay 2'],
);

/** The errors in a finished run: violated invariants, and requests without a response. */
export const violationsOf = (run: ShopRun): readonly string[] => [
  ...findInvariantViolations(run),
  ...run.outcome.requests.flatMap(({ reply, words }) =>
    reply === null ? [`“${words}” was never answered.`] : [],
  ),
];

/**
 * All points at which a node can crash in a run: in each of its steps, before the first effect and after each effect.
 */
function crashPointsOf({ events }: Trace, node: NodeId): { readonly at: Time; readonly after: number }[] {
  const steps: { at: Time; effects: number }[] = [];
  for (const event of events) {
    if (!('node' in event) || event.node !== node) continue;
    if (event.kind === 'deliver' || event.kind === 'timer') steps.push({ at: event.at, effects: 0 });
    else if (steps.length > 0) steps.at(-1)!.effects += 1;
  }
  return steps.flatMap(({ at, effects }) =>
    Array.from({ length: effects + 1 }, (_, after) => ({ at, after })),
  );
}

/**
 * Runs a workload once for each crash point, and restarts the node after a while. Returns the errors, each
 * with its crash point.
 */
export function testEveryCrashPoint(
  architecture: ShopArchitecture,
  options: ShopRunOptions,
): readonly string[] {
  const { trace } = runShop(architecture, options);
  return trace.nodes.flatMap((node) =>
    crashPointsOf(trace, node).flatMap(({ at, after }) => {
      const script: ScriptLine[] = [
        { at, intervention: { kind: 'crash', node, point: { after } } },
        { at: at + 130, intervention: { kind: 'restart', node } },
      ];
      return violationsOf(runShop(architecture, { ...options, script })).map(
        (violation) => `${node} crashed at ${at} after effect ${after}: ${violation}`,
      );
    }),
  );
}

/** Random crashes of all nodes, cuts and a bad network until a given time, and no faults after it. */
export const randomFaultScript = (nodes: readonly NodeId[], until: Time): readonly ScriptLine[] => [
  { at: 0, intervention: { kind: 'network', faults: { loss: 0.15, duplication: 0.15, reordering: 0.2 } } },
  { at: 0, intervention: { kind: 'random-faults', of: 'crashes', every: 150, lasting: [20, 200], until } },
  { at: 0, intervention: { kind: 'random-faults', of: 'cuts', every: 400, lasting: [50, 200], until } },
  { at: until, intervention: { kind: 'network', faults: { loss: 0, duplication: 0, reordering: 0 } } },
  ...nodes.map((node) => ({ at: until, intervention: { kind: 'restart', node } }) as const),
];
