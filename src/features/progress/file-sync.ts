import { solutionPathInEditor } from '../../grading/verdict/solution-paths.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { FileBusyError, type ExerciseFileClient } from './file-sync-client.ts';
import type { VersionedStore } from './versioned-store.ts';
import { createProgressStore } from './progress-store.ts';
import { fileSyncSessionId } from './code-versions.ts';

/** The sync status of an exercise's file. */
export type FileSyncState =
  /**
   * `changed`: the editor shows text that another program wrote. `missing`: the next edit creates the file.
   */
  | { readonly kind: 'saved' | 'saving' | 'changed' | 'missing' }
  | { readonly kind: 'lost'; readonly reason: string };

/** How long typing must pause before another program's change replaces the editor's text. */
export const typingPauseMs = 1_500;

const busyRetryMs = 1_000;

interface Options {
  readonly id: ExerciseId;
  readonly stub: string;
  readonly disk: ExerciseFileClient;
  readonly journal: VersionedStore;
  /** The name under which the store remembers the file's last known contents. */
  readonly memory: string;
  readonly onState: (state: FileSyncState) => void;
}

type StoredCopyOptions = Omit<Options, 'disk' | 'onState'>;

/** The browser's copy of an exercise's file. */
function openStoredCopy({ id, stub, journal, memory }: StoredCopyOptions) {
  const progress = createProgressStore(journal, { session: fileSyncSessionId });
  const path = solutionPathInEditor(id);
  const original = { [path]: stub };
  return {
    progress,
    /** Normalized to LF, like the text that the server returns. */
    inEditor: () => progress.readFiles(`exercise:${id}`, original)[path]!.replaceAll('\r\n', '\n'),
    readKnown: (): readonly string[] => journal.readPlain(memory)?.split('\0') ?? [stub],
    saveExternalChange(text: string): void {
      const label = text === stub ? 'original' : 'edited';
      progress.save(`exercise:${id}`, original, { [path]: text }, { label });
    },
  };
}

/**
 * Stores what another program has written to an exercise's file, by the same rule as `startFileSync`. It never writes
 * to the file, so an edit that hasn't reached the file yet stays the newest version.
 *
 * @throws Error if the file can't be read
 */
export async function pullFile(
  options: StoredCopyOptions & { readonly disk: Pick<ExerciseFileClient, 'read'> },
): Promise<void> {
  const { id, disk, journal, memory } = options;
  const { progress, inEditor, readKnown, saveExternalChange } = openStoredCopy(options);
  const known = readKnown();
  const text = await disk.read(id);
  progress.refresh();
  // If the exercise's own page has synced meanwhile, the response can be older than the stored copy.
  if (text === undefined || known.includes(text) || readKnown().join('\0') !== known.join('\0')) return;
  if (text !== inEditor()) saveExternalChange(text);
  journal.writePlain(memory, text);
}

/**
 * Two-way sync between an exercise's file and the browser's store, under `npm start`. The file holds the
 * current text, and the browser holds the history. To the editor, the file looks like another tab: saved
 * edits are written to it, and external changes are stored as new versions.
 *
 * A text that couldn't be sent stays the newest version until it can be, unless the file has changed by then.
 * An external change is applied only after typing pauses, so that a word isn't split between two versions.
 *
 * @returns a function that sends any remaining edit and disconnects. The page can close without awaiting it.
 */
export function startFileSync({ id, stub, disk, journal, memory, onState }: Options): () => Promise<void> {
  const { progress, inEditor, readKnown, saveExternalChange } = openStoredCopy({ id, stub, journal, memory });

  /** What the file last contained, and what was sent to it since. Any other text is an external change. */
  let known: readonly string[] = readKnown();
  function remember(texts: readonly string[]): void {
    known = texts;
    journal.writePlain(memory, texts.join('\0'));
  }
  /**
   * Records that the file contains this text. Writes that were sent after it can still be in flight, so they
   * stay in `known`.
   */
  const found = (text: string): void =>
    remember(known.includes(text) ? known.slice(known.lastIndexOf(text)) : [text]);

  let inFile: string | undefined;
  /** False if the file may have changed since it was read. */
  let isRead = false;
  let isLeaving = false;
  /** Set while another program has the file open. No event says when it closes the file. */
  let retry: ReturnType<typeof setTimeout> | undefined;

  let typed = inEditor();
  let typedAt = -Infinity;
  function noteTyping(): void {
    if (inEditor() === typed) return;
    typed = inEditor();
    if (progress.newest(`exercise:${id}`)?.session !== fileSyncSessionId) typedAt = Date.now();
  }

  async function read(): Promise<void> {
    isRead = true;
    const text = await disk.read(id);
    progress.refresh(); // Another tab may have been syncing until now.
    const isSame = text === inEditor();
    const isExternalChange = text !== undefined && !isSame && !known.includes(text);
    const wait = isLeaving ? 0 : typedAt + typingPauseMs - Date.now();
    if (isExternalChange && wait > 0) {
      isRead = false;
      return new Promise((resolve) => setTimeout(resolve, wait));
    }
    inFile = text;
    if (text === undefined) return onState({ kind: 'missing' });
    if (isExternalChange) saveExternalChange(text);
    if (text !== known[0]) found(text);
    if (isSame || isExternalChange) onState({ kind: isExternalChange ? 'changed' : 'saved' });
  }

  async function write(): Promise<void> {
    // The warning stays during a retry, or a screen reader would announce it each time.
    if (retry === undefined) onState({ kind: 'saving' });
    const text = inEditor();
    if (known.at(-1) !== text) remember([...known, text]);
    if (!(await disk.write(id, text, inFile))) {
      isRead = false;
      return;
    }
    inFile = text;
    found(text);
    onState({ kind: 'saved' });
  }

  /**
   * Doesn't wait for the previous request, which may or may not arrive, so the file can contain any of the
   * known texts.
   */
  async function writeLast(): Promise<void> {
    const text = inEditor();
    if (known.length === 1 && text === known[0]) return;
    const possible = [...known, inFile];
    remember([...known, text]);
    await disk.writeLast(id, text, possible).catch(() => {}); // The browser still has the text, and sends it on the next visit.
  }

  async function settle(): Promise<void> {
    clearTimeout(retry);
    try {
      while (!isRead || inEditor() !== (inFile ?? known[0])) await (isRead ? write() : read());
      retry = undefined;
    } catch (error) {
      isRead = false;
      onState({ kind: 'lost', reason: (error as Error).message });
      retry = error instanceof FileBusyError && !isLeaving ? setTimeout(sync, busyRetryMs) : undefined;
    }
  }

  // One request at a time, so that responses can't be reordered.
  let queue = Promise.resolve();
  const sync = () => (queue = queue.then(settle));
  const subscriptions = [
    journal.subscribe(() => {
      noteTyping();
      void sync();
    }),
    disk.subscribe(id, () => {
      isRead = false;
      void sync();
    }),
  ];
  return async () => {
    isLeaving = true;
    await Promise.all([writeLast(), sync()]);
    subscriptions.forEach((unsubscribe) => unsubscribe());
  };
}
