import type { LabReport } from '../../labs/report.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { hash32 } from '../../lib/data/fnv1a.ts';
import { reconnect, type DevServer } from './dev-server.ts';

/**
 * The exercise files on disk. Under `npm start`, the dev server reads and writes them for the page
 * (src/plugins/disk.ts). A built site has no such server, so it makes no requests. If a request fails, its error is a
 * sentence for the learner.
 */
export interface ExerciseFileClient {
  /** The text of the file, or undefined if there is none. */
  read(id: ExerciseId): Promise<string | undefined>;
  /** @param before the text that the page has seen there @returns false if the file has another one, and keeps it */
  write(id: ExerciseId, code: string, before: string | undefined): Promise<boolean>;
  /**
   * Like `write`, from a page that may close before the answer arrives. @param seen all that the file can contain by now;
   * undefined if it may be missing
   */
  writeLast(id: ExerciseId, code: string, seen: readonly (string | undefined)[]): Promise<boolean>;
  /**
   * Calls the listener when the file may have changed, and when the server is reached or lost. @returns a function that
   * unsubscribes
   */
  subscribe(id: ExerciseId, listener: () => void): () => void;
}

/** The reports of `npm run lab`. */
export interface LabRuns {
  /** The latest run of each engine. */
  runs(): Promise<readonly LabRun[]>;
  /** The run with its picture. */
  run(engine: string): Promise<LabReport>;
}

export type LabRun = Omit<LabReport, 'trace'>;

export const tokenHeader = 'x-lockstep-token';
export const changesPath = '__lockstep/changes';
export const runsPath = '__lockstep/labs';
export const filePath = (id: ExerciseId) => `__lockstep/exercises/${id}`;

/** What is sent to write a file. */
export interface Write {
  readonly code: string;
  /** The text that it replaces. Absent if there was no file. */
  readonly before?: string | undefined;
  /**
   * In place of `before`: the names of all texts that it may replace. A browser sends only 64 kB for a page that has closed,
   * and three long texts are more.
   */
  readonly seen?: readonly string[];
}

/** @param text undefined if there is no file */
export const nameInWrite = (text: string | undefined): string =>
  text === undefined ? 'missing' : `${text.length} ${hash32(text)}`;

export interface DiskOptions {
  /** The browser's `fetch`. */
  readonly ask?: typeof fetch;
  /** Finds the server's data again when its token has changed: each start creates a new one. */
  readonly renew?: (door: DevServer) => Promise<DevServer | undefined>;
}

export function connectDisk(
  door: DevServer,
  { ask = (...args) => fetch(...args), renew = reconnect }: DiskOptions = {},
): ExerciseFileClient & LabRuns {
  async function send(path: string, init: RequestInit & { headers?: Record<string, string> } = {}) {
    const { token, base } = door;
    const once = () => ask(base + path, { ...init, headers: { ...init.headers, [tokenHeader]: door.token } });
    const response = await once();
    if (response.status !== 401) return response;
    const next = door.token === token ? await renew(door) : door;
    // Another clone of the course may now be served at this address. Its files do not belong to this page.
    if (!next || next.token === token || next.place !== door.place) return response;
    door = next;
    return once();
  }

  async function request<Body>(path: string, init?: Parameters<typeof send>[1]) {
    const response = await send(path, init).catch(() => {
      throw new Error('The dev server isn’t responding. Is npm start still running?');
    });
    const body = (await response.json().catch(() => ({}))) as Body & { problem?: string };
    if (response.ok || response.status === 409) return { status: response.status, body };
    throw new Error(body.problem ?? `The dev server responded with status ${response.status}.`);
  }

  /** Reads the stream of changes, and reconnects when it breaks. */
  async function follow(id: ExerciseId, tell: () => void, stop: AbortSignal) {
    let reached: boolean | undefined;
    for (let wait = 500; !stop.aborted; wait = Math.min(wait * 2, 8_000)) {
      try {
        const { ok, status, body } = await send(changesPath, { signal: stop });
        // The page has an address at which the server never answers. The listener now tries to read, and hears why.
        if (status === 403) return tell();
        if (ok) {
          reached = true;
          wait = 250;
          tell();
          for await (const line of linesOf(body!))
            if ((JSON.parse(line) as { exercise: ExerciseId }).exercise === id) tell();
        }
      } catch {
        // The listener now tries to read, and reports what is wrong.
      }
      if (stop.aborted) return;
      if (reached !== false) tell();
      reached = false;
      await new Promise((resolve) => setTimeout(resolve, wait));
    }
  }

  async function put(id: ExerciseId, write: Write, isLast = false): Promise<boolean> {
    const body = JSON.stringify(write);
    const { status } = await request(filePath(id), {
      method: 'PUT',
      headers: { 'content-type': 'application/json' },
      body,
      // The request outlives the page. Together, all such requests of a page may have 64 kB, so only the last one asks for it.
      keepalive: isLast && new Blob([body]).size < 64_000,
    });
    return status === 200;
  }

  return {
    runs: async () => (await request<readonly LabRun[]>(runsPath)).body,
    run: async (engine) => (await request<LabReport>(`${runsPath}/${engine}`)).body,
    read: async (id) => (await request<{ code?: string }>(filePath(id))).body.code,

    write: (id, code, before) => put(id, { code, before }),
    writeLast: (id, code, seen) => put(id, { code, seen: seen.map(nameInWrite) }, true),

    subscribe(id, listener) {
      const stop = new AbortController();
      void follow(id, listener, stop.signal);
      return () => stop.abort();
    },
  };
}

async function* linesOf(body: ReadableStream<Uint8Array>): AsyncGenerator<string> {
  const reader = body
    .pipeThrough(new TextDecoderStream() as never)
    .getReader() as ReadableStreamDefaultReader<string>;
  let rest = '';
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return;
    const lines = (rest + value).split('\n');
    rest = lines.pop()!;
    yield* lines;
  }
}
