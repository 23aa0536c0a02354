import { courseModules, courseModulesIn, type CourseModule } from '../compiler/course-modules.ts';
import { buildVerdict, killedRunFailure } from '../verdict/build-verdict.ts';
import { toPrintedEvent, type RunEnding, type TestEvent } from '../verdict/test-events.ts';
import { timeLimitsMs } from '../verdict/time-limits.ts';
import { verdictFromTests, type Verdict } from '../verdict/verdict.ts';
import type { ProgramModule } from '../compiler/compile-program.ts';
import type {
  FrameCommand,
  FrameMessage,
  SandboxJob,
  CompiledJob,
  RunWorkerScriptName,
  WorkerScriptName,
} from './protocol.ts';
import type { GradeHandle, GradeRequest, RunEnd, RunEvent, RunHandle, RunRequest } from './runner-types.ts';
import { createFrame, findFrame, frameLoaded } from './frame-element.ts';
import { runnerLoadFailure } from './load-failure.ts';
import { parseSandboxMessage, malformedMessageFailure } from './parse-message.ts';

/**
 * Lazily loads the scripts that the page sends to the sandbox frame. src/plugins/sandbox-bundles.ts builds
 * them.
 */
export interface SandboxLoader {
  /** Loads the text of a script: `frame` for the hidden frame, the others for its workers. */
  script(part: 'frame' | WorkerScriptName): Promise<string>;
  courseModule(name: CourseModule): Promise<ProgramModule>;
}

/** Creates the page's side of the sandbox, which sends jobs to a hidden iframe and validates its messages. */
export function createRunner(load: SandboxLoader) {
  const listeners = new Map<number, (data: unknown) => void>();
  const provided = new Map<WorkerScriptName | CourseModule, Promise<void>>();
  const loaded = new Set<WorkerScriptName | CourseModule>();
  const course: Record<string, ProgramModule> = {};
  let connecting: Promise<MessagePort> | undefined;
  let port: MessagePort | undefined;
  let lastId = 0;
  /** The runs for which the frame has reported an attached debugger. */
  const debugged = new Set<number>();

  const connect = () =>
    (connecting ??= openFrame(load, ({ id, message, isDebugging }) => {
      if (isDebugging === undefined) listeners.get(id)?.(message);
      else if (isDebugging) debugged.add(id);
      else debugged.delete(id);
    }).then((opened) => (port = opened)));
  // Send synchronously if possible, so that a run starts while the editor is still rendering the keystroke.
  const command = (message: FrameCommand) =>
    port ? port.postMessage(message) : void connect().then((port) => port.postMessage(message));

  function provide(part: WorkerScriptName | CourseModule): Promise<void> {
    let ready = provided.get(part);
    if (!ready) {
      ready = (isCourseModule(part) ? provideModule(part) : provideScript(part)).then(
        () => void loaded.add(part),
      );
      ready.catch(() => provided.delete(part)); // Allow a retry, for example after the browser was offline.
      provided.set(part, ready);
    }
    return ready;
  }

  const provideAll = (...parts: readonly (WorkerScriptName | CourseModule)[]) =>
    Promise.all(parts.map(provide));

  async function provideScript(part: WorkerScriptName) {
    const [source] = await Promise.all([load.script(part), connect()]);
    command({ command: 'provide', part, source });
  }

  /** Provides a module and those that it imports. */
  async function provideModule(name: CourseModule) {
    const module = await load.courseModule(name);
    await provideAll(...Object.keys(module.imports).filter(isCourseModule));
    course[name] = module;
  }

  function start(
    kind: RunWorkerScriptName,
    job: SandboxJob | CompiledJob,
    listener: (message: FrameMessage) => void,
  ): () => void {
    const id = ++lastId;
    let isEnded = false;
    const onMessage = (message: FrameMessage) => {
      if (isEnded) return;
      isEnded = ['finished', 'failed', 'refused', 'killed'].includes(message.say);
      if (isEnded) listeners.delete(id);
      listener(message);
    };
    listeners.set(id, (data) => {
      let message: FrameMessage;
      try {
        message = parseSandboxMessage(data);
      } catch (error) {
        command({ command: 'stop', id });
        message = { say: 'failed', failure: malformedMessageFailure(error as Error) };
      }
      onMessage(message);
    });
    const parts = [
      kind,
      ...('program' in job ? [] : ['compiler' as const]),
      ...courseModulesIn(JSON.stringify(job)),
    ];
    const sendStart = () => (isEnded ? undefined : command({ command: 'start', id, kind, job, course }));
    if (parts.every((part) => loaded.has(part))) sendStart();
    else {
      provideAll(...parts).then(sendStart, (error: unknown) =>
        onMessage({ say: 'failed', failure: runnerLoadFailure(error) }),
      );
    }
    return () => {
      if (!isEnded) command({ command: 'stop', id });
      onMessage({ say: 'killed', why: 'stopped' });
    };
  }

  return {
    /**
     * Loads what grading needs and starts a worker, so that the next verdict is fast.
     *
     * @param code the code that will run, if known, to preload the course modules that it imports
     */
    warmUp(code = ''): void {
      provideAll('full', 'compiler', ...courseModulesIn(code)).catch(() => {});
    },

    /** Whether a run in progress has a debugger attached, and so may be paused at a breakpoint. */
    isDebugging: (): boolean => [...listeners.keys()].some((id) => debugged.has(id)),

    run({ files, entry, program }: RunRequest, onEvent: (event: RunEvent) => void): RunHandle {
      const kind = Object.values(files).some((code) => /from\s*['"]vitest['"]/.test(code)) ? 'full' : 'core';
      const ended = (end: RunEnd) => {
        onEvent({ kind: 'ended', end });
        provide('compiler').catch(() => {}); // Preload the compiler, because the reader is likely to edit the code next.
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
                : { how: 'failed', failure: killedRunFailure(message.why) },
            );
        }
      });
      return { stop };
    },

    grade(request: GradeRequest): GradeHandle {
      const { exercise, answer } = request;
      const events: TestEvent[] = [];
      let stop = () => {};
      const verdict = new Promise<Verdict>((resolve) => {
        const close = (ending: RunEnding) => resolve(buildVerdict(exercise, answer, events, ending));
        stop = start('full', { do: 'grade', ...request }, (message) => {
          switch (message.say) {
            case 'journal':
              return void events.push(message.entry);
            case 'console':
              return void events.push(toPrintedEvent(message));
            case 'refused':
            case 'failed':
              return resolve(verdictFromTests(exercise, [], message.failure));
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

const isCourseModule = (name: string): name is CourseModule =>
  (courseModules as readonly string[]).includes(name);

async function openFrame(
  load: SandboxLoader,
  onMessage: (envelope: { id: number; message?: unknown; isDebugging?: boolean }) => void,
): Promise<MessagePort> {
  const frame = findFrame() ?? createFrame(await load.script('frame'));
  await frameLoaded(frame);
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }) => onMessage(data);
  frame.contentWindow!.postMessage({ limits: timeLimitsMs }, '*', [port2]);
  return port1;
}
