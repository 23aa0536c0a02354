import { editorPath } from '../../grading/verdict/answer-file.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { ExerciseFileClient } from './file-sync-client.ts';
import type { VersionedStore } from './versioned-store.ts';
import { createProgress } from './progress.ts';
import { fileSession } from './versions.ts';

/** What the page says about an exercise's file. */
export type DiskState =
  /** `changed`: another program has written what the editor shows. `missing`: the next change creates the file. */
  | { readonly kind: 'saved' | 'saving' | 'changed' | 'missing' }
  | { readonly kind: 'lost'; readonly why: string };

/** How long the learner must not have typed before another program's text takes the place of theirs, in milliseconds. */
export const pauseInTyping = 1_500;

interface Options {
  readonly id: ExerciseId;
  readonly stub: string;
  readonly disk: ExerciseFileClient;
  readonly journal: VersionedStore;
  /** Where the journal remembers what the file contained. */
  readonly memory: string;
  readonly onState: (state: DiskState) => void;
}

/**
 * Under `npm start`, an exercise's file contains its current text, and the browser its history. For the editors, the
 * file is another tab: what they store is written to it, and what another program writes there is stored as one more
 * version, which they show.
 *
 * A text that could not be sent is the newest version until it can be. If the file has changed by then, the file's
 * text becomes the newest one. In either case it waits for a pause in the typing: a word of which one half is in the
 * history and the other in the file is nobody's text.
 *
 * @returns a function that sends what is left, and disconnects. The page may close at once: it waits for no answer.
 */
export function storeOnDisk({ id, stub, disk, journal, memory, onState }: Options): () => Promise<void> {
  const progress = createProgress(journal, { session: fileSession });
  const path = editorPath(id);
  const original = { [path]: stub };
  /** With the line ends that the server gives the file's text. */
  const inEditor = () => progress.readFiles(`exercise:${id}`, original)[path]!.replaceAll('\r\n', '\n');

  /** What the file last contained, and what was sent to it since. Any other text there is somebody else's. */
  let known: readonly string[] = journal.readPlain(memory)?.split('\0') ?? [stub];
  function remember(texts: readonly string[]): void {
    known = texts;
    journal.writePlain(memory, texts.join('\0'));
  }
  /** What was sent after this text may still be on its way. */
  const found = (text: string): void =>
    remember(known.includes(text) ? known.slice(known.lastIndexOf(text)) : [text]);

  let inFile: string | undefined;
  /** False if the file may have changed since it was read. */
  let isRead = false;
  let isLeaving = false;

  let typed = inEditor();
  let typedAt = -Infinity;
  function noteTyping(): void {
    if (inEditor() === typed) return;
    typed = inEditor();
    if (progress.newest(`exercise:${id}`)?.session !== fileSession) typedAt = Date.now();
  }

  async function read(): Promise<void> {
    isRead = true;
    const text = await disk.read(id);
    progress.refresh(); // another tab may have been in charge until now
    const isSame = text === inEditor();
    const isNews = text !== undefined && !isSame && !known.includes(text);
    const wait = isLeaving ? 0 : typedAt + pauseInTyping - Date.now();
    if (isNews && wait > 0) {
      isRead = false;
      return new Promise((resolve) => setTimeout(resolve, wait));
    }
    inFile = text;
    if (text === undefined) return onState({ kind: 'missing' });
    if (isNews) {
      const what = text === stub ? 'original' : 'edited';
      progress.save(`exercise:${id}`, original, { [path]: text }, { what });
    }
    if (text !== known[0]) found(text);
    if (isSame || isNews) onState({ kind: isNews ? 'changed' : 'saved' });
  }

  async function write(): Promise<void> {
    onState({ kind: 'saving' });
    const text = inEditor();
    remember([...known, text]);
    if (!(await disk.write(id, text, inFile))) {
      isRead = false;
      return;
    }
    inFile = text;
    found(text);
    onState({ kind: 'saved' });
  }

  /** Does not wait for the request before it, which may or may not arrive: the file can contain any of these texts. */
  async function writeLast(): Promise<void> {
    const text = inEditor();
    if (known.length === 1 && text === known[0]) return;
    const possible = [...known, inFile];
    remember([...known, text]);
    await disk.writeLast(id, text, possible).catch(() => {}); // the browser keeps it, and sends it at the next visit
  }

  async function settle(): Promise<void> {
    try {
      while (!isRead || inEditor() !== (inFile ?? known[0])) await (isRead ? write() : read());
    } catch (error) {
      isRead = false;
      onState({ kind: 'lost', why: (error as Error).message });
    }
  }

  // One request at a time, so that no answer is older than the one before it.
  let turn = Promise.resolve();
  const sync = () => (turn = turn.then(settle));
  const leave = [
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
    leave.forEach((end) => end());
  };
}
