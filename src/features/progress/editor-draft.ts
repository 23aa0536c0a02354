import type { Verdict } from '../../grading/verdict/verdict.ts';
import type { SourceFiles } from '../../grading/sandbox/runner-types.ts';
import type { GradedRun } from './stored-verdict.ts';
import type { SaveStatus } from './history-eviction.ts';
import { progressStore, type ProgressStore } from './progress-store.ts';
import type { CodeHistoryKey } from './read-progress.ts';
import { sameFiles } from './same-files.ts';
import {
  fileSyncSessionId,
  originalFilesOf,
  type VersionMark,
  type CodeVersion,
  type ReplacedLabel,
} from './code-versions.ts';

/** A message shown above the editor. `before` is the text that the learner can restore. */
export type DraftNotice =
  /**
   * Both tabs edited. `lost`: the editor now shows the other tab's later edit. `won`: this tab's edit is
   * later, and stays.
   */
  | { readonly kind: 'other-tab'; readonly end: 'lost' | 'won'; readonly before?: SourceFiles }
  | { readonly kind: ReplaceReason; readonly before: SourceFiles }
  /** The text wasn't replaced, because storage has no room to keep it in the history. */
  | { readonly kind: 'no-room'; readonly before?: undefined };

/** `file`: another program wrote the exercise's file after the learner typed. */
type ReplaceReason = 'reset' | 'restored' | 'adopted' | 'from-lab' | 'file';

/** The state of a draft, apart from its text. */
export interface DraftState {
  /** A counter that increases whenever the text is replaced other than by typing. */
  readonly edition: number;
  /** True when the text differs from the original. */
  readonly edited: boolean;
  readonly saved: SaveStatus;
  readonly notice?: DraftNotice;
  /** The original that the learner started from, if the course has changed it since. */
  readonly oldOriginal?: SourceFiles;
}

interface DraftText extends Pick<DraftState, 'edition' | 'notice'> {
  readonly files: SourceFiles;
  /** The stored version that `files` equals, or is based on. */
  readonly seen: CodeVersion | undefined;
  /** The time of the last keystroke, if it hasn't been stored yet. */
  readonly typedAt?: number;
  /** Whether this tab wrote it. */
  readonly isLocal: boolean;
}

/** How long a write to localStorage can stay invisible to another tab. */
const storageLagMs = 2_000;

/**
 * Resolves a conflict with a version that another tab stored (last writer wins).
 *
 * @returns the text that this tab now shows, and the losing text, which must be protected
 */
function receive(
  text: DraftText,
  newest: CodeVersion,
  theirs: SourceFiles,
  isStored: boolean,
): readonly [DraftText, (CodeVersion & { readonly label: ReplacedLabel })?] {
  const { files, seen, typedAt, isLocal, edition } = text;
  // A tab that records a test result stores the same text again, which doesn't conflict with typing here.
  const isRelabeled = typedAt !== undefined && seen !== undefined && sameFiles(newest.files, seen.files);
  if (isRelabeled || sameFiles(theirs, files)) return [{ ...text, seen: newest }];
  if (typedAt !== undefined && typedAt >= newest.at) {
    const notice: DraftNotice = { kind: 'other-tab', end: 'won', before: theirs };
    return [
      { ...text, seen: newest, notice },
      { label: 'other-tab', files: newest.files, at: newest.at },
    ];
  }
  const isFile = newest.session === fileSyncSessionId;
  const notice: DraftNotice | undefined = !isFile
    ? { kind: 'other-tab', end: 'lost', ...(isLocal && { before: files }) }
    : isLocal
      ? { kind: 'file', before: files }
      : // An external editor can save several times before the learner reads the notice.
        text.notice?.kind === 'file'
        ? text.notice
        : undefined;
  const next: DraftText = { files: theirs, seen: newest, isLocal: false, edition: edition + 1, notice };
  // Whoever saw this text before replacing it has either continued from it or protected it.
  const wasSeen =
    typedAt === undefined && (isFile || (isStored && newest.at - (seen?.at ?? 0) > storageLagMs));
  if (!isLocal || wasSeen) return [next];
  const at = Math.min(typedAt ?? seen?.at ?? newest.at, newest.at - 1);
  return [next, { label: isFile ? 'before-file' : 'other-tab', files, at }];
}

interface Options {
  readonly now?: () => number;
  /**
   * Like `setTimeout`.
   *
   * @returns a function that cancels the call
   */
  readonly after?: (milliseconds: number, then: () => void) => () => void;
}

/** The longest time until a keystroke is stored, in milliseconds. */
export const maxSaveDelayMs = 250;

/**
 * The text of one exercise or example in one tab, kept in sync with the store: edits are saved shortly after
 * they're typed, and other tabs' edits appear here.
 *
 * @param original the text in this version of the course
 */
export function createDraft(
  progress: ProgressStore,
  subject: CodeHistoryKey,
  original: SourceFiles,
  { now = Date.now, after = afterTimeout }: Options = {},
) {
  const readFiles = () => progress.readFiles(subject, original);
  let text: DraftText = { files: readFiles(), seen: progress.newest(subject), isLocal: false, edition: 0 };
  let state: DraftState = {
    edition: 0,
    edited: !sameFiles(text.files, original),
    saved: 'saved',
    oldOriginal: oldOriginal(),
  };
  let cancelSave = () => {};
  const listeners = new Set<() => void>();
  const unsubscribe = progress.subscribe(follow);

  function oldOriginal(): SourceFiles | undefined {
    const history = progress.history(subject);
    const startedFrom = originalFilesOf(history);
    const untouched = history.at(-1)?.label === 'original' || sameFiles(text.files, original);
    return startedFrom && !untouched && !sameFiles(startedFrom, original) ? startedFrom : undefined;
  }

  function show(next: DraftText, change?: Partial<DraftState>): void {
    text = next;
    const { files, edition, notice } = text;
    const shown = { ...state, edition, notice, edited: !sameFiles(files, original), ...change };
    if ((Object.keys(shown) as (keyof DraftState)[]).every((key) => shown[key] === state[key])) return;
    state = shown;
    listeners.forEach((listener) => listener());
  }

  const stored = (saved: SaveStatus): void =>
    show({ ...text, seen: progress.newest(subject) }, { saved, oldOriginal: oldOriginal() });

  /** Stores the text that the editor shows. */
  function save(mark: VersionMark, writtenAt = text.typedAt): void {
    text = { ...text, typedAt: undefined };
    stored(progress.save(subject, original, text.files, mark, writtenAt));
  }

  /** Shows what another tab has stored. */
  function follow(): void {
    const isStored = state.saved !== 'full';
    if (!isStored) show(text, { saved: progress.saveStatus() });
    const newest = progress.newest(subject);
    if (!newest || newest.session === progress.session || isSame(newest, text.seen)) return;
    const [next, past] = receive(text, newest, readFiles(), isStored);
    show(next);
    if (past) progress.protect(subject, past, past.label);
    stored(progress.saveStatus());
    if (next.typedAt !== undefined) save({ label: 'edited' });
  }

  function catchUp(): void {
    progress.refresh();
    follow();
  }

  function flush(): void {
    cancelSave();
    catchUp();
    if (text.typedAt !== undefined) save({ label: 'edited' });
  }

  /** Puts another text into the editor. Nothing changes if the old one can't be protected. */
  function replace(files: SourceFiles, mark: VersionMark, kind: ReplaceReason): void {
    if (sameFiles(files, text.files)) return;
    flush();
    const replaced = { files: text.files, at: (text.seen?.at ?? now()) - 1 };
    const label = kind === 'reset' ? 'before-reset' : undefined;
    if (state.edited && !progress.protect(subject, replaced, label, 'cancel'))
      return show({ ...text, notice: { kind: 'no-room' } });
    show({ ...text, files, isLocal: true, edition: text.edition + 1, notice: { kind, before: text.files } });
    save(mark);
  }

  return {
    original,
    files: () => text.files,
    state: () => state,
    history: () => progress.history(subject),

    /** Handles a keystroke. It's cheap, because saving is deferred. */
    type(path: string, code: string): void {
      if (text.files[path] === code) return;
      if (text.typedAt === undefined) cancelSave = after(maxSaveDelayMs, flush);
      show({ ...text, files: { ...text.files, [path]: code }, typedAt: now(), isLocal: true });
    },

    /** Saves pending edits immediately, for example before the page is hidden or the code runs. */
    flush,

    /** Shows what another tab stored while this page was frozen. */
    catchUp,

    /** Records the result for a text, even if the editor shows another one now. */
    mark(files: SourceFiles, at: number, mark: VersionMark): void {
      flush();
      if (sameFiles(files, original)) return;
      // A text that arrived from another tab keeps its time, or it could replace an edit that is still on its way.
      const isReceived = !text.isLocal && text.edition > 0;
      if (sameFiles(files, text.files)) save(mark, isReceived ? text.seen?.at : undefined);
      else stored(progress.archive(subject, files, Math.min(at, (text.seen?.at ?? at) - 1), mark));
    },

    /** Stores the verdict on an exercise, and reports if that fails. */
    saveVerdict: (verdict: Verdict, run: GradedRun): void =>
      show(text, { saved: progress.saveVerdict(subject.slice(subject.indexOf(':') + 1), verdict, run) }),

    replace: (files: SourceFiles): void => replace(files, { label: 'edited' }, 'restored'),

    /** Replaces the learner's text with somebody else's, or with a run from the cluster lab. */
    adopt: (files: SourceFiles, from: 'link' | 'lab' = 'link'): void =>
      replace(files, { label: 'imported' }, from === 'lab' ? 'from-lab' : 'adopted'),

    restore({ files, at: _at, session: _session, ...mark }: CodeVersion): void {
      // A version with this label always stands for the course's current original.
      replace(mark.label === 'original' ? original : { ...text.files, ...files }, mark, 'restored');
    },

    reset: (): void => replace(original, { label: 'original' }, 'reset'),

    dismiss: (): void => show({ ...text, notice: undefined }),

    /** Records that the learner has seen the course's changes to the original. */
    acceptEdition(): void {
      flush();
      stored(progress.acceptEdition(subject, original));
    },

    /**
     * Calls the listener when any tab stores something.
     *
     * @returns a function that unsubscribes
     */
    onStored: (listener: () => void): (() => void) => progress.subscribe(listener),

    /**
     * Calls the listener when `state` changes.
     *
     * @returns a function that unsubscribes
     */
    subscribe(listener: () => void): () => void {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },

    close(): void {
      flush();
      unsubscribe();
      listeners.clear();
    },
  };
}

/** Opens a draft in the page's shared store. */
export const openDraft = (subject: CodeHistoryKey, original: SourceFiles): Draft =>
  createDraft(progressStore(), subject, original);

export type Draft = ReturnType<typeof createDraft>;

const isSame = (a: CodeVersion, b: CodeVersion | undefined) => a.at === b?.at && a.session === b.session;

function afterTimeout(milliseconds: number, then: () => void): () => void {
  const timer = setTimeout(then, milliseconds);
  return () => clearTimeout(timer);
}
