import { truncateWithEllipsis } from '../../../lib/text/truncate.ts';
import {
  describeIntervention,
  historyOf,
  printScenario,
  runScenario,
  type NodeId,
  type Trace,
} from '../../../sim/index.ts';
import { formatOperation } from '../../../sim/linearizability/history.ts';
import { ClusterTestError } from '../cluster-tests/cluster-test.ts';
import type { Reply } from '../types.ts';
import { formatCall, formatData, formatResult } from './format.ts';
import type { ServerClass } from './host.ts';
import { hostedSystem, type HostedSystem } from './system.ts';
import type { HostedState, ServerProcess } from './program.ts';
import type { FailedCase } from './run-case.ts';
import { findRepetitions } from './stall.ts';

/** A line of a report. The grader keeps it in view if it's a key step, or if the headline has one of its names. */
interface ReportStep {
  readonly at: number;
  readonly text: string;
  isKey?: boolean;
  /** Whether a server logged it. */
  readonly isLogged?: boolean;
  readonly names?: readonly string[];
}

/** Repeats a failed run, and describes what happened in it. */
export function reportFailedCase(
  loadClass: () => ServerClass,
  { scenario, error, events }: FailedCase,
  describeStack: (stack: string) => string,
) {
  const system = hostedSystem(loadClass);
  const options = { checks: false, budget: events + 100 };
  const { trace, world, failure, error: thrown } = runScenario(system, scenario, options);
  const header = [
    `With seed ${scenario.seed}: ${failure && (!thrown || thrown.cause) ? failure.message : error.message}`,
  ];
  if (!failure && !(error instanceof ClusterTestError))
    header.push(
      'This didn’t happen again when the run was repeated. Look for state outside the instance, such as a top-level variable.',
    );
  if (thrown?.cause) header.push(describeStack(thrown.stack ?? ''));
  const finalStates = world.nodes.map((node) => {
    const instance = system.processes.get(node)!;
    const { role, currentTerm, lastApplied } = world.state(node);
    const status = world.status(node) === 'down' ? 'down, ' : role.kind === 'leader' ? 'leader, ' : '';
    const fields =
      fieldsOf(instance, 3).join(' ') || `no public fields, and saved ${formatData(instance.disk)}`;
    return truncateWithEllipsis(
      `At the end, ${node} (${status}term ${currentTerm}, applied ${lastApplied}, timers [${runningTimers(trace, node).join(' ')}]) has ${fields}`,
      Math.floor(3_300 / world.nodes.length),
    );
  });
  // A line that ends with a colon separates the remarks above from the history.
  if (header.length > 1) header.push('What happened:');
  const steps = timeline(trace, system).map((step) => ({
    ...step,
    text: truncateWithEllipsis(step.text, 300),
  }));
  return {
    message: [...header, ...finalStates].join('\n'),
    steps,
    logged: steps.filter(({ isLogged }) => isLogged).map(({ text }) => text),
    cause: thrown ?? error.cause,
    scenario: printScenario(scenario),
    formatTrace() {
      const changes = new Map<unknown, string>();
      const program: HostedSystem['program'] = (node) => {
        const { init, step } = system.program(node, scenario);
        let before: string[] = [];
        return {
          init,
          step(state, input) {
            const result = step(state, input);
            const instance = system.processes.get(node)!;
            // A change can be in the part of a value that isn't printed.
            const after = fieldsOf(instance, Infinity);
            changes.set(
              result.state,
              fieldsOf(instance, 6)
                .filter((_, index) => input.kind === 'start' || !before.includes(after[index]!))
                .join(' '),
            );
            before = after;
            return result;
          },
        };
      };
      return timeline(runScenario({ ...system, program }, scenario, options).trace, system, changes)
        .map(({ text }) => text)
        .join('\n');
    },
  };
}

function runningTimers({ events }: Trace, node: NodeId): string[] {
  const timers = new Set<string>();
  for (const event of events) {
    if (!('node' in event) || event.node !== node) continue;
    if (event.kind === 'crash') timers.clear();
    if (event.kind === 'timer') timers.delete(event.timer);
    for (const call of ('state' in event && (event.state as HostedState | undefined)?.calls) || []) {
      if (call.kind === 'setTimer') timers.add(call.timer);
      if (call.kind === 'cancelTimer') timers.delete(call.timer);
    }
  }
  return [...timers];
}

const fieldsOf = ({ server, host }: ServerProcess, maxItems: number): string[] =>
  Object.entries<unknown>(server ?? {})
    .filter(([, value]) => value !== host && typeof value !== 'function')
    .map(([key, value]) => `${key}=${formatData(value, maxItems, [server, host])}`);

/**
 * Describes a run from its events, so a script line that had no effect doesn't appear.
 *
 * @param changes the fields that each step changed. With them, every step is listed with all its calls.
 */
function timeline(
  trace: Trace,
  { processes }: HostedSystem,
  changes?: ReadonlyMap<unknown, string>,
): ReportStep[] {
  const { events, nodes } = trace;
  const sent = new Map(
    events.flatMap((event) => (event.kind === 'send' ? [[event.id, event] as const] : [])),
  );
  const lastMessages = new Set<unknown>(
    events.filter((event) => event.kind === 'deliver' && nodes.includes(event.node)).slice(-4),
  );
  const [states, cuts, delivered] = [new Map<NodeId, HostedState>(), new Set<string>(), new Set<number>()];
  const arrived = new Set(events.map((event) => event.kind === 'deliver' && event.id));
  const [lines, lateMessages, elections]: [ReportStep[], ReportStep[], ReportStep[]] = [[], [], []];
  const operationNames = new Map(
    historyOf(trace).flatMap((operation) =>
      [operation.invocation, operation.response].map((end) => [
        end?.order,
        [
          formatOperation(operation),
          ...(operation.response ? [] : [`“${operation.command}” has reached ${operation.client}`]),
        ],
      ]),
    ),
  );
  const hasScriptedLoss = trace.script.some(({ intervention }) => intervention.kind === 'lose');
  let committed = 0;
  let links = describeLinks(nodes, cuts);
  for (const [index, event] of events.entries()) {
    const add = (text: string, flags?: Omit<ReportStep, 'at' | 'text'>) =>
      lines.push({ at: event.at, text: `${event.at}ms  ${text}`, ...flags });
    const addFault = (text: string) => add(text, { isKey: true });
    const next = events[index + 1];
    if (event.kind === 'cut' || event.kind === 'heal') {
      cuts[event.kind === 'cut' ? 'add' : 'delete'](`${event.node}→${event.to}`);
      const isLast = next?.at !== event.at || (next.kind !== 'cut' && next.kind !== 'heal');
      if (isLast && links !== describeLinks(nodes, cuts)) addFault((links = describeLinks(nodes, cuts)));
    }
    if (event.kind === 'settings') addFault(describeIntervention(event.change));
    if (event.kind === 'invoke')
      add(`${event.node} sends “${event.command}” (#${event.request}) to ${event.to}`, {
        names: [
          ...(operationNames.get(index) ?? []),
          `${event.node} #${event.request}`,
          `request ${event.request} from ${event.node}`,
        ],
      });
    if (event.kind === 'return' && (changes || event.node !== 'writer'))
      add(
        `${event.node} receives the result of #${event.request} from ${event.from}: ${formatResult(event.reply as Reply)}`,
        { names: operationNames.get(index) },
      );
    if (event.kind === 'lose' && event.reason === 'loss' && hasScriptedLoss)
      addFault(
        `what ${event.node} sent to ${event.to} is lost: ${formatData(sent.get(event.id)!.message, 1)}`,
      );
    // A copy of a lost message can still arrive.
    else if (event.kind === 'lose' && changes && !arrived.has(event.id))
      add(`  what ${event.node} sent to ${event.to} at ${sent.get(event.id)!.at}ms is lost`);
    if (event.kind === 'crash') {
      const calls = states.get(event.node)?.calls.filter(({ kind }) => kind !== 'note') ?? [];
      const [lastCall, lostCalls] = event.effects
        ? [calls[event.effects.done - 1], calls.slice(event.effects.done)]
        : [];
      addFault(`${event.node} crashes${lastCall ? ` right after it ${formatCall(lastCall, 1)}` : ''}`);
      for (const call of lostCalls ?? [])
        if (changes || call.kind === 'persist')
          addFault(`the crash comes before ${event.node} ${formatCall(call, 1)}`);
    }
    if (
      (event.kind !== 'start' && event.kind !== 'timer' && event.kind !== 'deliver') ||
      !nodes.includes(event.node)
    )
      continue;

    const { node } = event;
    const before = states.get(node);
    const after = next?.kind === 'error' ? undefined : (event.state as HostedState | undefined);
    if (after) states.set(node, after);
    let end = index + 1;
    while (events[end] && !['start', 'timer', 'deliver', 'crash'].includes(events[end]!.kind)) end++;
    const crash = events[end];
    let callsLeft = crash?.kind === 'crash' && crash.effects ? crash.effects.done : Infinity;
    const calls = (after ?? processes.get(node)!).calls.filter(
      ({ kind }) => (kind === 'note' ? callsLeft : --callsLeft) >= 0,
    );
    const applied = calls.filter((call) => call.kind === 'apply');
    const response = calls.find((call) => call.kind === 'reply' && call.reply.kind === 'done');
    const outcomes = [
      after && before && after.currentTerm !== before.currentTerm && `is in term ${after.currentTerm}`,
      after &&
        before &&
        event.kind !== 'start' &&
        after.role.kind !== before.role.kind &&
        (after.role.kind === 'leader' ? `leads term ${after.currentTerm}` : 'no longer leads'),
      !changes &&
        applied[0] &&
        (applied[1]
          ? `applies entries ${applied[0].position}–${applied.at(-1)!.position}`
          : formatCall(applied[0])),
      // Without an entry, nothing else would show when a read was served.
      !changes && !applied[0] && response && formatCall(response),
      !after && 'throws',
    ].filter(Boolean);

    let isNotable = outcomes.length > 0 || lastMessages.has(event);
    let input = 'starts';
    let isLate = false;
    if (event.kind === 'timer') input = `handles timer ${event.timer}`;
    else if (event.kind === 'deliver') {
      const { at, message, request } = sent.get(event.id)!;
      isLate = event.at - at > 60 || cuts.has(`${event.from}→${node}`);
      isNotable ||= isLate;
      const sender = `${delivered.has(event.id) ? 'again ' : ''}from ${event.from}${request ? ` #${request}` : ''}`;
      const delay = isLate ? ` (delayed, sent at ${at}ms)` : '';
      input = `receives ${sender}${delay}: ${formatData(message, changes ? 6 : 1)}`;
      delivered.add(event.id);
    } else if (before)
      [isNotable, input] = [true, `restarts with ${formatData(event.disk, changes ? 6 : 2)} on disk`];
    const isElected = after?.role.kind === 'leader' && before?.role.kind !== 'leader';
    const names = [
      ...applied.filter(({ position }) => position > committed).map(({ position }) => `entry ${position}`),
      ...(isElected ? [`leader of term ${after.currentTerm}`] : []),
      ...(after?.currentTerm === before?.currentTerm ? [] : [`${node} is back in term`]),
    ];
    committed = Math.max(committed, applied.at(-1)?.position ?? 0);
    if (changes || isNotable) {
      const isKey = event.kind === 'start';
      add(`${node} ${input}${outcomes.length > 0 ? ` → ${outcomes.join(', ')}` : ''}`, { isKey, names });
      if (isLate) lateMessages.push(lines.at(-1)!);
      if (isElected) elections.push(lines.at(-1)!);
    }
    for (const call of calls)
      if (changes || call.kind === 'note')
        add(`  ${node} ${formatCall(call, 6)}`, { isLogged: call.kind === 'note' });
    if (callsLeft >= 0 && changes?.get(after)) add(`  ${node} now has ${changes.get(after)}`);
  }
  const [from, until] = findRepetitions(trace) ?? [0, 0];
  const isRepetition = ({ at }: ReportStep) => at > from && at < until;
  // A slow network delays hundreds of messages, and causes many elections.
  for (const step of [
    ...lateMessages.slice(-6),
    ...elections.filter((step) => !isRepetition(step)).slice(-4),
  ])
    step.isKey = true;
  const omitted = lines.filter(isRepetition);
  // A stalled cluster repeats itself, which would bury the cause.
  const text = `${from}ms  (${omitted.length} steps until ${until}ms are left out: no server applies a new request in them)`;
  return omitted.length > 1
    ? lines.toSpliced(lines.indexOf(omitted[0]!), omitted.length, { at: from, text, isKey: true })
    : lines;
}

/** Such as `the network is split into [n1 n2] [n3], with n1→n2 cut`. */
function describeLinks(nodes: readonly NodeId[], cuts: ReadonlySet<string>): string {
  let groups: NodeId[][] = [];
  for (const node of nodes) {
    const joined = groups.filter((group) =>
      group.some((to) => !cuts.has(`${node}→${to}`) || !cuts.has(`${to}→${node}`)),
    );
    groups = [...groups.filter((group) => !joined.includes(group)), [...joined.flat(), node]];
  }
  const innerCuts = [...cuts].filter((cut) =>
    groups.some((group) => cut.split('→').every((end) => group.includes(end))),
  );
  const topology =
    groups.length > 1 ? `split into ${groups.map((group) => `[${group.join(' ')}]`).join(' ')}` : 'connected';
  return `the network is ${topology}${innerCuts.length > 0 ? `, with ${innerCuts.join(', ')} cut` : ''}`;
}
