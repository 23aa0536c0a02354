import type { Time, Trace, TraceEvent } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { indexTrace, type IndexedTrace } from '../trace-index.ts';
import {
  architectureOf,
  type DiagramCase,
  type Diagram,
  type DiagramOutcome,
  type DiagramPrediction,
} from './diagram.ts';
import { joinPhrases, boxName, toNounPhrase } from './describe.ts';
import { buildDiagramFrame, type DiagramFrame, type MessageFrame } from './frame.ts';
import {
  cancelsScriptedFaults,
  scenarioWithFaults,
  simulateDiagramCase,
  type DiagramAction,
  type InjectedFault,
} from './fault-injection.ts';
import { snapshotAt, type SystemSnapshot } from './system-snapshot.ts';

/** A frame with its caption. */
export interface DiagramStep {
  readonly frame: DiagramFrame;
  readonly caption: string;
  readonly predict?: DiagramPrediction;
  /** Only on the last step of a run with generated captions. */
  readonly outcome?: DiagramOutcome;
  /** Set together with `outcome` if the case has a goal. */
  readonly isGoalMet?: boolean;
  /** The reader's faults up to this step. */
  readonly faults: readonly InjectedFault[];
  /** The simulated time of a fault that the reader injects during this step. */
  readonly actsAt: Time;
}

/** The reader's faults after an action. Those of later steps are discarded. */
export const faultsAfterAction = (
  { faults, actsAt }: DiagramStep,
  action: DiagramAction,
): readonly InjectedFault[] => [...faults, { ...action, at: actsAt }];

/**
 * The steps of a case: the authored ones up to the reader's first fault, then generated ones that end with
 * the outcome.
 *
 * @param solutionTrace a run of `scenarioWithFaults(of, faults)` with other code, such as the learner's. The
 * authored captions may not apply to it, so all captions are generated.
 */
export function buildDiagramSteps(
  diagram: Diagram,
  of: DiagramCase,
  faults: readonly InjectedFault[] = [],
  solutionTrace?: Trace,
): readonly DiagramStep[] {
  const architecture = architectureOf(diagram, of);
  const frames = indexTrace(solutionTrace ?? simulateDiagramCase(of, faults));
  const stops = solutionTrace
    ? [{ at: of.steps[0]!.at, caption: 'This run uses your solution. Select Next to follow it.' }]
    : of.steps;
  const written = stops.filter(({ at }) => at < (faults[0]?.at ?? Infinity));
  const steps = written.map((stop): DiagramStep => ({
    frame: buildDiagramFrame(architecture, snapshotAt(frames, stop.at)),
    caption: stop.caption,
    ...('predict' in stop && faults.length === 0 && { predict: stop.predict }),
    faults: [],
    actsAt: stop.at + 1,
  }));
  if (faults.length === 0 && !solutionTrace) return steps;
  const shown = steps.flatMap(({ frame }) => frame.messages);
  return [...steps, ...generatedSteps(diagram, of, faults, snapshotAt(frames, written.at(-1)!.at), shown)];
}

/** @param shown the messages of the steps up to `start` */
function generatedSteps(
  diagram: Diagram,
  of: DiagramCase,
  faults: readonly InjectedFault[],
  start: SystemSnapshot,
  shown: readonly MessageFrame[],
) {
  const { frames } = start;
  const { events } = frames.trace;
  const architecture = architectureOf(diagram, of);
  const steps: DiagramStep[] = [];
  const times = new Set([...events, ...faults].map(({ at }) => at).filter((at) => at > start.time));
  let before = start;
  let frameBefore = buildDiagramFrame(architecture, start);
  let taken = 0;
  /** How often each message has been sent since the last fault. A retry is shown once, and then left out. */
  const sent = new Map<string, number>();
  /** The boxes for which a caption has said that messages to them are lost. */
  const unreachable = new Set<string>();
  const keyOf = ({ from, text, kind }: MessageFrame) => `${from} ${kind} ${text}`;
  const seen = new Set(shown.map(keyOf));

  function visit(now: SystemSnapshot, fault?: InjectedFault): void {
    const frame = buildDiagramFrame(architecture, now);
    if (fault) sent.clear();
    if (fault) unreachable.delete(fault.target);
    const fresh = frame.messages.filter(
      ({ id, isIdle }) => !isIdle && !frameBefore.messages.some((old) => old.id === id),
    );
    for (const key of new Set(fresh.map(keyOf))) sent.set(key, (sent.get(key) ?? 0) + 1);
    const newMessages = fresh.filter((each) => !each.isLost && sent.get(keyOf(each))! <= 2);
    const changes = [
      ...statusChanges(frameBefore, frame),
      ...diagram.changes(before, now).filter((each) => typeof each === 'string'),
    ];
    const isRetry = (each: MessageFrame) => seen.has(keyOf(each));
    const down = frame.boxes.filter(
      ({ id, isDown }) =>
        isDown && !unreachable.has(id) && frame.messages.some(({ to, isIdle }) => to === id && !isIdle),
    );
    for (const { id } of down) unreachable.add(id);
    const sentences = [
      ...(fault?.kind === 'drop' ? [describeDrop(frameBefore, fault)] : []),
      ...changes,
      ...(changes.length === 0 ? describeSends(frame, newMessages, isRetry) : []),
      ...(down.length > 0
        ? [`Messages to ${joinPhrases(down.map(({ name }) => toNounPhrase(name)))} are lost.`]
        : []),
      ...(fault && fault === faults[0] && cancelsScriptedFaults(of, fault)
        ? ['From here on, the only faults are the ones that you inject.']
        : []),
    ];
    if (sentences.length > 0)
      steps.push({
        frame,
        caption: sentences.map((each) => each[0]!.toUpperCase() + each.slice(1)).join(' '),
        faults: faults.slice(0, taken),
        actsAt: fault ? now.time : now.time + 1,
      });
    for (const each of fresh) seen.add(keyOf(each));
    before = now;
    frameBefore = frame;
  }

  for (const time of [...times].sort((a, b) => a - b)) {
    let count = partitionPoint(events, ({ at }) => at < time);
    while (faults[taken]?.at === time) {
      const fault = faults[taken++]!;
      count = countAfter(frames, count, fault);
      visit(snapshotAt(frames, time, count), fault);
    }
    visit(snapshotAt(frames, time));
  }

  const { until } = scenarioWithFaults(of, faults);
  const end = snapshotAt(frames, until);
  const broke = events.find((event) => event.kind === 'broke');
  const outcome: DiagramOutcome = broke ? { kind: 'failed', text: broke.sentence } : diagram.outcome(end);
  const last: DiagramStep = {
    // Only heartbeats and retries are still in flight.
    frame: { ...buildDiagramFrame(architecture, end), messages: [] },
    caption: outcome.text,
    outcome,
    ...(of.goal && { isGoalMet: of.goal.isMet(end) }),
    faults,
    actsAt: until + 1,
  };
  return [...steps, last];
}

const effects: readonly TraceEvent['kind'][] = [
  'send',
  'write',
  'sync',
  'syncing',
  'apply',
  'set-timer',
  'cancel-timer',
  'note',
];

/**
 * How many events have happened once a fault has taken effect. The clock doesn't advance, so the reader can
 * add another fault at the same time.
 */
function countAfter({ trace: { events } }: IndexedTrace, from: number, { kind, at }: InjectedFault): number {
  const wanted = ({ crash: 'crash', restart: 'start', drop: 'lose' } as const)[kind];
  let count =
    events.findIndex((event, index) => index >= from && event.at === at && event.kind === wanted) + 1;
  if (count === 0) return from;
  while (kind === 'restart' && events[count]?.at === at && effects.includes(events[count]!.kind)) count++;
  return count;
}

const statusChanges = (before: DiagramFrame, after: DiagramFrame): string[] =>
  after.boxes.flatMap(({ id, name, kind, isDown, sections }, index) => {
    if (kind !== 'service' || isDown === before.boxes[index]!.isDown) return [];
    const stores = after.boxes.some((box) => box.kind === 'store' && box.of === id);
    const hasDisk = stores || sections.some(({ storage }) => storage === 'disk');
    if (!isDown)
      return [
        `${toNounPhrase(name)} restarts${hasDisk ? ' and reads its data from disk' : ' with empty memory'}.`,
      ];
    const write = after.messages.find((each) => each.from === id && each.kind === 'disk' && each.isLost);
    const disk = write
      ? ` The write of \`${write.text}\` never reaches the disk.`
      : ' Its data on disk survives.';
    return [`${toNounPhrase(name)} crashes and loses its memory.${hasDisk ? disk : ''}`];
  });

function describeDrop(frame: DiagramFrame, { target }: InjectedFault): string {
  const message = frame.messages.find(({ id }) => id === target);
  return message
    ? `The network drops \`${message.text}\` on its way to ${toNounPhrase(boxName(frame, message.to))}.`
    : 'The network drops the message.';
}

/** One sentence for each text, however many boxes send or receive it. */
function describeSends(
  frame: DiagramFrame,
  messages: readonly MessageFrame[],
  isRetry: (each: MessageFrame) => boolean,
) {
  return [...new Set(messages.map(({ text }) => text))].map((text) => {
    const same = messages.filter((each) => each.text === text);
    const names = (end: 'from' | 'to') => [
      ...new Set(same.map((each) => toNounPhrase(boxName(frame, each[end])))),
    ];
    const verb = `${same[0]!.kind === 'disk' ? 'write' : 'send'}${names('from').length > 1 ? '' : 's'}`;
    const again = same[0]!.kind !== 'disk' && same.every(isRetry) ? ' again,' : '';
    return `${joinPhrases(names('from'))} ${verb} \`${text}\`${again} to ${joinPhrases(names('to'))}.`;
  });
}
