import {
  runScenario,
  type NodeId,
  type RunViolation,
  type Scenario,
  type ScriptLine,
  type Time,
  type Trace,
} from '../../sim/index.ts';
import type { ShopArchitecture, ShopFault } from './architecture.ts';
import { outcomeFromTrace, type Outcome } from './outcome/outcome.ts';
import { standardWorkload } from './workloads.ts';
import type { ShopWorkload } from './protocol.ts';

export interface ShopRunOptions {
  readonly seed?: number;
  readonly workload?: ShopWorkload;
  readonly faults?: readonly ShopFault[];
  /** More events, as in the script of a scenario. */
  readonly script?: readonly ScriptLine[];
  /** When the run ends. Without it, the run continues until nothing is left to happen. */
  readonly until?: Time;
}

export interface ShopRun {
  readonly architecture: ShopArchitecture;
  readonly workload: ShopWorkload;
  readonly trace: Trace;
  readonly outcome: Outcome;
  /** Set when a program broke a rule of the simulated world, or when the run did not end by itself. */
  readonly failure: RunViolation | null;
}

/** Runs a workload (`workload`) on a shop of one architecture, with faults. */
export function runShop(architecture: ShopArchitecture, options: ShopRunOptions = {}): ShopRun {
  const { workload = standardWorkload } = options;
  const { trace, failure } = runScenario(architecture.system(), shopScenario(architecture, options));
  return { architecture, workload, trace, outcome: outcomeFromTrace(architecture, trace), failure };
}

/** The same run as a scenario, which the page runs step by step. */
export function shopScenario(
  architecture: ShopArchitecture,
  { seed = 1, workload = standardWorkload, faults = [], script = [], until }: ShopRunOptions = {},
): Scenario {
  const { nodes } = architecture.system();
  const requests = workload.map(({ at, client, request }): ScriptLine => ({
    at,
    intervention: { kind: 'request', client, to: architecture.route(request), command: request },
  }));
  return {
    title: `Shop architecture: ${architecture.name}`,
    system: architecture.name,
    seed,
    nodes: [],
    script: [...script, ...scriptOf(faults, nodes), ...requests],
    until: until ?? null,
  };
}

/**
 * Translates faults into the lines of a script that start and end them.
 *
 * @throws RangeError when a fault ends before it begins
 */
const scriptOf = (faults: readonly ShopFault[], nodes: readonly NodeId[]): ScriptLine<never>[] =>
  faults.flatMap((fault) => {
    const from = fault.kind === 'network' ? 0 : fault.from;
    if (fault.until <= from)
      throw new RangeError(
        `The fault “${fault.kind}” lasts from ${from} to ${fault.until} ms. Its end time must be later than its start time.`,
      );
    return linesOfFault(fault, nodes);
  });

function linesOfFault(fault: ShopFault, nodes: readonly NodeId[]): ScriptLine<never>[] {
  const { until } = fault;
  switch (fault.kind) {
    case 'down':
      return [
        { at: fault.from, intervention: { kind: 'crash', node: fault.node } },
        { at: until, intervention: { kind: 'restart', node: fault.node } },
      ];
    case 'cut': {
      const { from: begin, node } = fault;
      const links = nodes
        .filter((other) => other !== node)
        .map((to) => ({ from: node, to, ways: 'both' }) as const);
      return [
        ...links.map((link) => ({ at: begin, intervention: { kind: 'cut', ...link } }) as const),
        ...links.map((link) => ({ at: until, intervention: { kind: 'heal', ...link } }) as const),
      ];
    }
    case 'network': {
      const { loss = 0, duplication = 0, reordering = 0 } = fault;
      return [
        { at: 0, intervention: { kind: 'network', faults: { loss, duplication, reordering } } },
        { at: until, intervention: { kind: 'network', faults: { loss: 0, duplication: 0, reordering: 0 } } },
      ];
    }
  }
}
