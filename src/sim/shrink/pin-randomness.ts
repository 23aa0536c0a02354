import type { Intervention, ScriptLine } from '../intervention.ts';
import type { NodeId } from '../program.ts';
import { messagesOf } from '../trace/messages.ts';
import type { Trace } from '../trace/trace.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { generateFaults } from '../random-faults.ts';

/**
 * Returns an equivalent scenario in which only latencies are still random. Every other random event, such as
 * random crashes and each lost, duplicated or delayed message, becomes a script line that the shrinker can
 * remove.
 */
export function pinRandomness(scenario: Scenario, trace: Trace, nodes: readonly NodeId[]): Scenario {
  const script = scenario.script.flatMap((line) => expandLine(line, scenario.seed, nodes));
  const noRandomFaults: ScriptLine = {
    at: 0,
    intervention: { kind: 'network', faults: { loss: 0, duplication: 0, reordering: 0 } },
  };
  const lines = [
    noRandomFaults,
    ...messageFaults(trace).map((intervention) => ({ at: 0, intervention })),
    ...script,
  ];
  // The sort is stable, so lines with the same time keep their order.
  return { ...scenario, script: lines.sort((one, other) => one.at - other.at) };
}

function expandLine(line: ScriptLine, seed: number, nodes: readonly NodeId[]): readonly ScriptLine[] {
  if (line.intervention.kind === 'random-faults')
    return generateFaults(line.intervention, line.at, seed, nodes);
  if (line.intervention.kind !== 'network') return [line];
  const { latency } = line.intervention.faults;
  return latency ? [{ ...line, intervention: { ...line.intervention, faults: { latency } } }] : [];
}

/** Every loss, duplication and delay of a single message, by chance or by the script. */
function messageFaults(trace: Trace): Intervention[] {
  const messages = messagesOf(trace);
  return trace.events.flatMap((event): Intervention[] => {
    if (event.kind !== 'lose' && event.kind !== 'duplicate' && event.kind !== 'delay') return [];
    const { node: from, to } = event;
    const nth = messages.get(event.id)?.nth;
    if (nth === undefined) return [];
    if (event.kind === 'duplicate') return [{ kind: 'duplicate', from, to, nth, after: event.after }];
    if (event.kind === 'delay') return [{ kind: 'delay', from, to, nth, by: event.by }];
    return event.reason === 'loss' ? [{ kind: 'lose', from, to, nth }] : [];
  });
}
