import { courseModules, courseModulesIn, type CourseModule } from '../compiler/course-modules.ts';
import { buildVerdict, killed } from '../verdict/build-verdict.ts';
import { printedEntry, type Ending, type TestEvent } from '../verdict/test-events.ts';
import { limits } from '../verdict/limits.ts';
import { concludeVerdict, type Verdict } from '../verdict/verdict.ts';
import type { ProgramModule } from '../compiler/program.ts';
import type { FrameCommand, FrameMessage, Job, CompiledJob, RuntimeKind, RuntimePart } from './protocol.ts';
import type { GradeHandle, GradeRequest, RunEnd, RunEvent, RunHandle, RunRequest } from './runner.ts';
import { createFrame, findFrame, frameLoaded } from './frame-element.ts';
import { loadFailure } from './load-failure.ts';
import { readMessage, tampered } from './read-message.ts';

/** What the page gives to the frame. Built by src/plugins/sandbox-bundles.ts, and loaded when it is first needed. */
export interface Loader {
  /** Loads the text of a script: `frame` for the hidden frame, the others for its workers. */
  script(part: 'frame' | RuntimePart): Promise<string>;
  courseModule(name: CourseModule): Promise<ProgramModule>;
}

export function createRunner(load: Loader) {
  const listeners = new Map<number, (data: unknown) => void>();
  const provided = new Map<RuntimePart | CourseModule, Promise<void>>();
  const there = new Set<RuntimePart | CourseModule>();
  const course: Record<string, ProgramModule> = {};
  let connecting: Promise<MessagePort> | undefined;
  let port: MessagePort | undefined;
  let lastId = 0;

  const connect = () =>
    (connecting ??= openFrame(load, ({ id, message }) => listeners.get(id)?.(message)).then(
      (opened) => (port = opened),
    ));
  // Send at once if possible: the run of a keystroke then starts while the editor still draws the character.
  const command = (message: FrameCommand) =>
    port ? port.postMessage(message) : void connect().then((port) => port.postMessage(message));

  function provide(part: RuntimePart | CourseModule): Promise<void> {
    let ready = provided.get(part);
    if (!ready) {
      ready = (isOfCourse(part) ? provideModule(part) : provideScript(part)).then(() => void there.add(part));
      ready.catch(() => provided.delete(part)); // offline before the first visit: the next attempt may succeed
      provided.set(part, ready);
    }
    return ready;
  }

  const provideAll = (...parts: readonly (RuntimePart | CourseModule)[]) => Promise.all(parts.map(provide));

  async function provideScript(part: RuntimePart) {
    const [source] = await Promise.all([load.script(part), connect()]);
    command({ command: 'provide', part, source });
  }

  /** Provides a module and those that it imports. */
  async function provideModule(name: CourseModule) {
    const module = await load.courseModule(name);
    await provideAll(...Object.keys(module.imports).filter(isOfCourse));
    course[name] = module;
  }

  function start(
    kind: RuntimeKind,
    job: Job | CompiledJob,
    listener: (message: FrameMessage) => void,
  ): () => void {
    const id = ++lastId;
    let over = false;
    const hear = (message: FrameMessage) => {
      if (over) return;
      over = ['finished', 'failed', 'refused', 'killed'].includes(message.say);
      if (over) listeners.delete(id);
      listener(message);
    };
    listeners.set(id, (data) => {
      let message: FrameMessage;
      try {
        message = readMessage(data);
      } catch (error) {
        command({ command: 'stop', id });
        message = { say: 'failed', failure: tampered(error as Error) };
      }
      hear(message);
    });
    const parts = [
      kind,
      ...('program' in job ? [] : ['compiler' as const]),
      ...courseModulesIn(JSON.stringify(job)),
    ];
    const go = () => (over ? undefined : command({ command: 'start', id, kind, job, course }));
    if (parts.every((part) => there.has(part))) go();
    else {
      provideAll(...parts).then(go, (error: unknown) => hear({ say: 'failed', failure: loadFailure(error) }));
    }
    return () => {
      if (!over) command({ command: 'stop', id });
      hear({ say: 'killed', why: 'stopped' });
    };
  }

  return {
    /**
     * Loads what grading needs and keeps a worker ready, so that the next verdict comes at once.
     *
     * @param code that will run, as far as it is known
     */
    warmUp(code = ''): void {
      provideAll('full', 'compiler', ...courseModulesIn(code)).catch(() => {});
    },

    run({ files, entry, program }: RunRequest, onEvent: (event: RunEvent) => void): RunHandle {
      const kind = Object.values(files).some((code) => /from\s*['"]vitest['"]/.test(code)) ? 'full' : 'core';
      const ended = (end: RunEnd) => {
        onEvent({ kind: 'ended', end });
        provide('compiler').catch(() => {}); // a reader who has seen it run may change it next
      };
      const job = program ? { do: 'run' as const, files, program } : { do: 'run' as const, files, entry };
      const stop = start(kind, job, (message) => {
        switch (message.say) {
          case 'console':
            return onEvent({ kind: 'console', entries: message.entries, dropped: message.dropped });
          case 'trace':
            return onEvent({ kind: 'trace', trace: message.trace });
          case 'told':
            return onEvent({ kind: 'told', value: message.value });
          case 'cleared':
            return onEvent({ kind: 'cleared' });
          case 'finished':
            return ended({ how: 'finished', ms: message.ms });
          case 'failed':
            return ended({ how: 'failed', failure: message.failure });
          case 'killed':
            return ended(
              message.why === 'stopped'
                ? { how: 'stopped' }
                : { how: 'failed', failure: killed(message.why) },
            );
        }
      });
      return { stop };
    },

    grade(request: GradeRequest): GradeHandle {
      const { exercise, answer } = request;
      const journal: TestEvent[] = [];
      let stop = () => {};
      const verdict = new Promise<Verdict>((resolve) => {
        const close = (ending: Ending) => resolve(buildVerdict(exercise, answer, journal, ending));
        stop = start('full', { do: 'grade', ...request }, (message) => {
          switch (message.say) {
            case 'journal':
              return void journal.push(message.entry);
            case 'console':
              return void journal.push(printedEntry(message));
            case 'refused':
            case 'failed':
              return resolve(concludeVerdict(exercise, [], message.failure));
            case 'finished':
              return close('completed');
            case 'killed':
              return close(message.why);
          }
        });
      });
      return { verdict, stop: () => stop() };
    },
  };
}

const isOfCourse = (name: string): name is CourseModule =>
  (courseModules as readonly string[]).includes(name);

async function openFrame(
  load: Loader,
  onMessage: (envelope: { id: number; message: unknown }) => void,
): Promise<MessagePort> {
  const frame = findFrame() ?? createFrame(await load.script('frame'));
  await frameLoaded(frame);
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }) => onMessage(data);
  frame.contentWindow!.postMessage({ limits }, '*', [port2]);
  return port1;
}
