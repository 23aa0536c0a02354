import { printScenario, type StepMark, type Recording, type Scenario, type Time } from '../../sim/index.ts';
import { traceBounds } from '../../sim/trace/read.ts';
import {
  endedWithoutRun,
  readRun,
  runAnswers,
  type Answers,
  type RunProgram,
  type Told,
} from '../exercise/answers.ts';
import type { Engine, Tell, Turns } from './engine.ts';
import { createInvariantMonitor } from './invariant-monitor.ts';

const nodeFile = '/raft-node.ts';

/**
 * The main file of the worker. It runs the learner's program on all servers and tells the recording. The page shows
 * and checks it like a recording of the course's own servers. The worker pauses regularly, so that a long run is not
 * mistaken for an endless loop.
 */
const main = (scenario: Scenario, until: Time): string => `
import { tell } from '#course/page';
import { parseScenario, watchScenario } from '#course/sim';
import { raftSystem } from '#course/raft';
import * as own from '.${nodeFile}';

const { scenario, until } = ${JSON.stringify({ scenario: printScenario(scenario), until })};
const { raftNode } = own;
if (typeof raftNode?.step !== 'function' || typeof raftNode.init !== 'function')
  throw new Error('This file doesn’t export a raftNode with init and step. Add: export const raftNode = { init, step };');
const system = { ...raftSystem(), program: () => raftNode };
const watched = watchScenario(system, parseScenario(scenario, system), ${traceBounds.events});
let left = ${slice};
while (!watched.goOn(until, () => --left <= 0)) {
  left = ${slice};
  await new Promise((resolve) => setTimeout(resolve));
}
tell(watched.recording());
`;

/** The number of steps between two pauses of the worker. */
const slice = 200;

/**
 * How much further than requested a run goes, in milliseconds of its own time, because every run starts from the
 * beginning.
 */
const spare = 1_500;

/** Runs scenarios with the learner's node. @param open returns the node and its parts */
export function createAnswerEngine(
  open: () => Promise<Answers>,
  run: RunProgram,
  tell: Tell,
  turns: Turns,
): Engine {
  let current: { readonly scenario: Scenario; readonly until: Time } | undefined;
  let stop = () => {};

  function start(scenario: Scenario, until: Time): void {
    const fail = (sentence: string) => tell({ scenario, sentence });
    let isStopped = false;
    stop = () => (isStopped = true);
    open().then(
      (answers) => isStopped || begin(answers, scenario, until, fail),
      (error: Error) => isStopped || fail(error.message),
    );
  }

  function begin(answers: Answers, scenario: Scenario, until: Time, fail: (sentence: string) => void): void {
    let recording: Recording | undefined;
    const onTold = (told: Told) => (recording = recordingOf(told, until));
    stop = runAnswers(answers, main(scenario, until), run, onTold, (sentence) => {
      stop = () => {};
      if (sentence === undefined && recording) look(scenario, recording);
      else fail(sentence ?? endedWithoutRun);
    });
  }

  function look(scenario: Scenario, recording: Recording): void {
    const monitor = createInvariantMonitor();
    const look = () => {
      const began = turns.now();
      const done = monitor.look(recording.trace, () => turns.now() - began > 8);
      if (done) return tell({ scenario, recording, judged: monitor.judged(), running: false });
      stop = turns.later(look);
    };
    look();
  }

  return {
    want(scenario, until) {
      if (current?.scenario === scenario && current.until >= until) return;
      stop();
      current = { scenario, until: until + spare };
      start(scenario, current.until);
    },
    close: () => stop(),
  };
}

/** The learner's program runs in the same worker, and may have changed it. */
function recordingOf({ marks, halted, ...told }: Told, until: Time): Recording | undefined {
  const trace = readRun(told['trace']);
  if (!trace) return undefined;
  const events = trace.events.length;
  const ends = halted === true || trace.omitted > 0;
  return {
    trace,
    marks: isMarks(marks) ? marks.filter((mark) => mark.events <= events) : [{ at: 0, events: 0 }],
    until: ends ? (trace.events.at(-1)?.at ?? 0) : until,
    halted: ends,
  };
}

const isMarks = (value: unknown): value is readonly StepMark[] =>
  Array.isArray(value) &&
  value.length > 0 &&
  value.every(
    (mark: Partial<StepMark> | null) => typeof mark?.at === 'number' && typeof mark.events === 'number',
  );
