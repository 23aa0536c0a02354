import {
  parseScenario,
  runScenario,
  type Intervention,
  type MessageRef,
  type Scenario,
  type Time,
  type Trace,
} from '../../sim/index.ts';
import type { DiagramCase } from './diagram.ts';
import { boxName } from './describe.ts';
import { hopLatencyMs, type DiagramFrame } from './frame.ts';

/** Something that the reader can do in a frame. */
export interface DiagramAction {
  /** `crash n1`, `restart n1` or `drop n1>n2`. */
  readonly id: string;
  readonly kind: 'crash' | 'restart' | 'drop';
  /** The ID of a box or of a message. */
  readonly target: string;
  /** The name of its button: "Crash n1". */
  readonly label: string;
  readonly interventions: readonly Intervention[];
}

/** An action that the reader has taken. It happens before all other events of its time. */
export interface InjectedFault extends DiagramAction {
  readonly at: Time;
}

export function availableFaultActions(frame: DiagramFrame): readonly DiagramAction[] {
  const lose = (packet: MessageRef): Intervention => ({ kind: 'lose', ...packet });
  const onBoxes = frame.boxes
    .filter(({ kind }) => kind === 'service')
    .map(({ id: node, name, isDown }): DiagramAction => {
      const kind = isDown ? 'restart' : 'crash';
      // A message that was shown as lost must stay lost when its receiver comes back.
      const lost = frame.messages.flatMap(({ to, isLost, packet }) =>
        isDown && to === node && isLost && packet ? [lose(packet)] : [],
      );
      const label = `${isDown ? 'Restart' : 'Crash'} ${name}`;
      return { id: `${kind} ${node}`, kind, target: node, label, interventions: [...lost, { kind, node }] };
    });
  const onMessages = frame.messages.flatMap(({ id, text, from, to, isLost, packet }): DiagramAction[] => {
    if (isLost || !packet) return [];
    const label = `Drop ${text} from ${boxName(frame, from)} to ${boxName(frame, to)}`;
    return [{ id: `drop ${from}>${to}`, kind: 'drop', target: id, label, interventions: [lose(packet)] }];
  });
  return [...onBoxes, ...onMessages];
}

/** How long a run continues after the last fault or request, in milliseconds: enough for timeouts, elections and retries. */
const settlingTime = 2_000;

const scripted = ({ script, system }: DiagramCase): Scenario =>
  parseScenario(['seed 1', `latency ${hopLatencyMs}ms`, ...script].join('\n'), system);

/**
 * Whether a scripted line still applies after the reader's first fault. Requests, timers and settings do;
 * scripted faults don't.
 */
const survivesTakeover = ({ kind }: Intervention) =>
  ['request', 'fire', 'network', 'disk', 'clock'].includes(kind);

/** Whether the reader's first fault cancels faults of the script. */
export const cancelsScriptedFaults = (diagramCase: DiagramCase, first: InjectedFault): boolean =>
  scripted(diagramCase).script.some((line) => line.at >= first.at && !survivesTakeover(line.intervention));

/** The scenario of a case with the reader's faults, as plain data that a sandbox can run, too. */
export function scenarioWithFaults(
  diagramCase: DiagramCase,
  faults: readonly InjectedFault[],
): Scenario & { readonly until: Time } {
  const scenario = scripted(diagramCase);
  const takeover = faults[0]?.at ?? Infinity;
  const script = [
    ...faults.flatMap(({ at, interventions }) => interventions.map((each) => ({ at, intervention: each }))),
    ...scenario.script.filter((line) => line.at < takeover || survivesTakeover(line.intervention)),
  ].toSorted((a, b) => a.at - b.at);
  return {
    ...scenario,
    script,
    until: Math.max(script.at(-1)!.at, diagramCase.steps.at(-1)!.at) + settlingTime,
  };
}

/** Runs a case with the course's own code. Invariants are off, because some cases exist to show one being violated. */
export function simulateDiagramCase(diagramCase: DiagramCase, faults: readonly InjectedFault[]): Trace {
  const { invariant: _always, finalCheck: _inTheEnd, ...system } = diagramCase.system;
  return runScenario(system, scenarioWithFaults(diagramCase, faults)).trace;
}
