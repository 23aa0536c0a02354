import { localServerAdvice, policyAdvice } from '../verdict/runner-problems.ts';
import type {
  LanguageResponses,
  LanguageRequest,
  LanguageRequestKind,
  LanguageRequestParams,
  LanguageWorkerMessage,
} from './protocol.ts';

/** A Worker, or a test's replacement for one. */
export interface LanguageWorker {
  postMessage(message: LanguageRequest): void;
  terminate(): void;
  onmessage: ((event: { readonly data: LanguageWorkerMessage }) => void) | null;
  onerror: ((event: unknown) => void) | null;
}

export interface LanguageClient {
  /** Starts the worker, so that it's ready for the first request. */
  warmUp(): void;
  /** @throws LanguageServiceError if the worker can't be loaded or doesn't respond */
  request<K extends LanguageRequestKind>(
    kind: K,
    params: LanguageRequestParams[K],
  ): Promise<LanguageResponses[K]>;
  /**
   * Creates a series of requests in which only the latest matters, such as an editor's while the user types.
   * While one is in flight, a newer request replaces the queued one, which resolves to `undefined`.
   */
  latestOnly<K extends LanguageRequestKind>(
    kind: K,
  ): (params: LanguageRequestParams[K]) => Promise<LanguageResponses[K] | undefined>;
}

export const typeCheckerNotLoadedMessage = `The type checker couldn’t be loaded. ${localServerAdvice ?? `Check your connection. If the host blocks it, ${policyAdvice}.`}`;

export class LanguageServiceError extends Error {
  override readonly name = 'LanguageError';
}

/**
 * Some types take forever to check. After this time the worker is terminated, and the next request starts a
 * new one.
 */
const RESPONSE_TIMEOUT_MS = 20_000;

/**
 * Creates the page's client for the TypeScript worker. The worker starts on the first request, and restarts
 * after a failure.
 */
export function createLanguageClient(
  open: () => LanguageWorker,
  timeoutMs = RESPONSE_TIMEOUT_MS,
): LanguageClient {
  const waiting = new Map<
    number,
    { resolve(answer: never): void; reject(error: LanguageServiceError): void }
  >();
  let worker: LanguageWorker | undefined;
  let ready = false;
  let lastId = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function start(): LanguageWorker | undefined {
    if (worker) return worker;
    try {
      worker = open();
    } catch {
      // Some browsers throw if a policy blocks a worker. The others fire `error`.
      fail(typeCheckerNotLoadedMessage);
      return undefined;
    }
    worker.onmessage = ({ data }) => onMessage(data);
    worker.onerror = () => fail(typeCheckerNotLoadedMessage);
    return worker;
  }

  function onMessage(message: LanguageWorkerMessage) {
    ready = true;
    if (message.type !== 'ready') {
      const pending = waiting.get(message.id);
      waiting.delete(message.id);
      if (message.type === 'response') pending?.resolve(message.result as never);
      else pending?.reject(new LanguageServiceError(`The type checker failed: ${message.message}`));
    }
    restartTimeout();
  }

  /** Only responses have a time limit. Loading can take as long as the network needs. */
  function restartTimeout() {
    clearTimeout(timer);
    if (ready && waiting.size > 0)
      timer = setTimeout(fail, timeoutMs, 'The type checker stopped responding and was shut down.');
  }

  function fail(reason: string) {
    clearTimeout(timer);
    worker?.terminate();
    worker = undefined;
    ready = false;
    const pending = [...waiting.values()];
    waiting.clear();
    for (const { reject } of pending) reject(new LanguageServiceError(reason));
  }

  function request<K extends LanguageRequestKind>(
    kind: K,
    params: LanguageRequestParams[K],
  ): Promise<LanguageResponses[K]> {
    const id = ++lastId;
    const response = new Promise<LanguageResponses[K]>((resolve, reject) =>
      waiting.set(id, { resolve, reject }),
    );
    start()?.postMessage({ id, method: kind, params } as LanguageRequest);
    if (waiting.size === 1) restartTimeout();
    return response;
  }

  function latestOnly<K extends LanguageRequestKind>(kind: K) {
    let busy: Promise<unknown> | undefined;
    let newest = 0;
    return async (params: LanguageRequestParams[K]) => {
      const requestNumber = ++newest;
      while (busy) await busy.catch(() => {});
      if (requestNumber !== newest) return undefined;
      const pending = request(kind, params);
      busy = pending;
      try {
        return await pending;
      } finally {
        busy = undefined;
      }
    };
  }

  return { warmUp: () => void start(), request, latestOnly };
}
