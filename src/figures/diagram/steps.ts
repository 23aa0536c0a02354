import type { Time, Trace, TraceEvent } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { indexTrace, type IndexedTrace } from '../trace-index.ts';
import {
  architectureOf,
  routine,
  type DiagramArchitecture,
  type DiagramCase,
  type Diagram,
  type DiagramOutcome,
  type DiagramPrediction,
  type Sentence,
} from './diagram.ts';
import { capitalize } from '../../lib/text/capitalize.ts';
import { formatList } from '../../lib/text/format-list.ts';
import { boxName, toNounPhrase } from './describe.ts';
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
  diagramCase: DiagramCase,
  faults: readonly InjectedFault[] = [],
  solutionTrace?: Trace,
): readonly DiagramStep[] {
  const architecture = architectureOf(diagram, diagramCase);
  const frames = indexTrace(solutionTrace ?? simulateDiagramCase(diagramCase, faults));
  const stops = solutionTrace
    ? [{ at: diagramCase.steps[0]!.at, caption: 'This run uses your solution. Select Next to follow it.' }]
    : diagramCase.steps;
  const written = stops.filter(({ at }) => at < (faults[0]?.at ?? Infinity));
  const steps = written.map((stop): DiagramStep => ({
    frame: buildDiagramFrame(architecture, snapshotAt(frames, stop.at)),
    caption: stop.caption,
    ...('predict' in stop && faults.length === 0 && { predict: stop.predict }),
    faults: [],
    actsAt: stop.at + 1,
  }));
  if (faults.length === 0 && !solutionTrace) return steps;
  return [...steps, ...generatedSteps(diagram, diagramCase, faults, snapshotAt(frames, written.at(-1)!.at))];
}

/** In characters. Routine sentences get a step of their own if they would make the next caption longer than this. */
const mergedCaptionLength = 220;

const captionOf = (sentences: readonly Sentence[]) =>
  sentences.map((each) => capitalize(typeof each === 'string' ? each : each.routine)).join(' ');

/** One step for each fault and each decision after `start`, and one for the outcome. */
function generatedSteps(
  diagram: Diagram,
  diagramCase: DiagramCase,
  faults: readonly InjectedFault[],
  start: SystemSnapshot,
) {
  const { frames } = start;
  const { events } = frames.trace;
  const architecture = architectureOf(diagram, diagramCase);
  const steps: DiagramStep[] = [];
  const times = new Set([...events, ...faults].map(({ at }) => at).filter((at) => at > start.time));
  let before = start;
  let frameBefore = buildDiagramFrame(architecture, start);
  let nextFault = 0;
  const sent = new Set(sentUpTo(architecture, start));
  /** The sentences since the last fault. Retries and timeouts would repeat them until the end of the run. */
  const seenCaptions = new Set<string>();
  /** The boxes for which a caption has said that messages to them are lost. */
  const unreachable = new Set<string>();
  /** The routine sentences since the last step, with the frame of the latest. */
  let open: DiagramStep | undefined;

  function closeStep(): void {
    if (open) steps.push(open);
    open = undefined;
  }

  function visit(now: SystemSnapshot, fault?: InjectedFault): void {
    const frame = buildDiagramFrame(architecture, now);
    if (fault) seenCaptions.clear();
    if (fault) unreachable.delete(fault.target);
    // A sentence about several messages is routine only if all of them are lost.
    const fresh = frame.messages
      .filter(({ id }) => !frameBefore.messages.some((old) => old.id === id))
      .sort((a, b) => Number(a.isLost) - Number(b.isLost));
    const sentences = [
      fault?.kind === 'drop' && describeDrop(frameBefore, fault),
      ...statusChanges(frameBefore, frame),
      ...diagram.changes(before, now),
      ...fresh.map((message) => describeSend(frame, message, sent.has(keyOf(frame, message)))),
      ...frame.boxes
        .filter(({ id, isDown }) => isDown && frame.messages.some(({ to, isIdle }) => to === id && !isIdle))
        .filter(({ id }) => isNew(unreachable, id))
        .map(({ name }) => routine(`Messages to ${toNounPhrase(name)} are lost.`)),
      fault &&
        fault === faults[0] &&
        cancelsScriptedFaults(diagramCase, fault) &&
        'From here on, the only faults are the ones that you inject.',
    ].filter((each): each is Sentence => !!each && isNew(seenCaptions, captionOf([each])));
    for (const message of fresh) sent.add(keyOf(frame, message));
    before = now;
    frameBefore = frame;
    if (sentences.length === 0) return;

    const caption = captionOf(sentences);
    if (fault || `${open?.caption} ${caption}`.length > mergedCaptionLength) closeStep();
    open = {
      frame,
      caption: open ? `${open.caption} ${caption}` : caption,
      faults: faults.slice(0, nextFault),
      actsAt: fault ? now.time : now.time + 1,
    };
    if (sentences.some((each) => typeof each === 'string')) closeStep();
  }

  for (const time of [...times].sort((a, b) => a - b)) {
    let count = partitionPoint(events, ({ at }) => at < time);
    while (faults[nextFault]?.at === time) {
      const fault = faults[nextFault++]!;
      count = countAfter(frames, count, fault);
      visit(snapshotAt(frames, time, count), fault);
    }
    visit(snapshotAt(frames, time));
  }
  closeStep();

  const { until } = scenarioWithFaults(diagramCase, faults);
  const end = snapshotAt(frames, until);
  const errorEvent = events.find((event) => event.kind === 'error');
  const outcome: DiagramOutcome = errorEvent
    ? { kind: 'failed', text: errorEvent.message }
    : diagram.outcome(end);
  const last: DiagramStep = {
    // Only heartbeats and retries are still in flight.
    frame: { ...buildDiagramFrame(architecture, end), messages: [] },
    caption: outcome.text,
    outcome,
    ...(diagramCase.goal && { isGoalMet: diagramCase.goal.isMet(end) }),
    faults,
    actsAt: until + 1,
  };
  return [...steps, last];
}

/** Adds a value to a set, and returns whether it was missing. */
const isNew = (set: Set<string>, value: string): boolean => set.size < set.add(value).size;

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

type Boxes = Pick<DiagramArchitecture | DiagramFrame, 'boxes'>;

const isClient = ({ boxes }: Boxes, id: string) =>
  boxes.some((box) => box.id === id && box.kind === 'client');

/** The same for a message and its retries. A client can retry at another node. */
const keyOf = (boxes: Boxes, { from, to, text }: Pick<MessageFrame, 'from' | 'to' | 'text'>) =>
  `${from} ${isClient(boxes, from) ? '' : to} ${text}`;

/** The keys of the messages that the diagram's boxes have sent so far. */
function sentUpTo(architecture: DiagramArchitecture, { frames, count }: SystemSnapshot): string[] {
  const isDrawn = (id: string) => architecture.boxes.some((box) => box.id === id);
  return frames.index.flights
    .filter(({ sent, from, to }) => sent < count && isDrawn(from) && isDrawn(to))
    .flatMap((flight) => {
      const label = architecture.label(flight.message as never, flight);
      return label ? [keyOf(architecture, { ...flight, ...label })] : [];
    });
}

/** Why a message is sent. It gets a step of its own only if it can arrive, and isn't a client's retry. */
function describeSend(frame: DiagramFrame, message: MessageFrame, isRetry: boolean): Sentence | undefined {
  const { from, text, isLost, reason, retryReason = reason } = message;
  const nameOf = (id: string) => toNounPhrase(boxName(frame, id));
  const unlessLost = (sentence?: string) => (sentence && isLost ? routine(sentence) : sentence);
  if (!isClient(frame, from)) return unlessLost(isRetry ? retryReason : reason);
  if (isRetry) return routine(`${nameOf(from)} still has no result, so it retries \`${text}\`.`);
  const receivers = frame.messages.filter((each) => each.from === from && each.text === text);
  return unlessLost(
    `${nameOf(from)} sends \`${text}\` to ${formatList(receivers.map(({ to }) => nameOf(to)))}.`,
  );
}
