import type { Verdict } from '../../grading/verdict/verdict.ts';
import type { Files } from '../../grading/sandbox/runner.ts';
import type { JudgedBy } from './graded.ts';
import type { Saved } from './history.ts';
import { progress as pageProgress, type Progress } from './progress.ts';
import type { Subject } from './read-progress.ts';
import { sameFiles } from './same-files.ts';
import { fileSession, originalOf, type Mark, type Version } from './versions.ts';

/** A message about the text, shown above the editor. `before` is the text that the learner can restore. */
export type Notice =
  /** Both had changed. `lost`: the editor shows the other tab's later edit. `won`: this tab's edit is later, and stays. */
  | { readonly kind: 'other-tab'; readonly end: 'lost' | 'won'; readonly before?: Files }
  | { readonly kind: Replaced; readonly before: Files };

/** `file`: another program has written the exercise's file since the learner typed. */
type Replaced = 'reset' | 'restored' | 'adopted' | 'from-lab' | 'file';

/** What the page shows of a draft, except its text. */
export interface DraftState {
  /** Increases each time the text is replaced by anything but typing. */
  readonly edition: number;
  /** True when the text differs from the original. */
  readonly edited: boolean;
  readonly saved: Saved;
  readonly notice?: Notice;
  /** The original that the learner began from, if this edition of the course has a different one. */
  readonly oldOriginal?: Files;
}

interface Text extends Pick<DraftState, 'edition' | 'notice'> {
  readonly files: Files;
  /** The stored version that `files` equals, or began from. */
  readonly seen: Version | undefined;
  /** When it was last typed in, if that is not stored yet. */
  readonly typedAt?: number;
  /** Whether this tab wrote it. */
  readonly isLocal: boolean;
}

/**
 * Another tab has stored `newest`, which makes `theirs` the current text. The later edit stays in the editor.
 *
 * @returns the text that this tab shows now, and the one that goes into the history
 */
function receive(text: Text, newest: Version, theirs: Files): readonly [Text, Version?] {
  const { files, seen, typedAt, isLocal, edition } = text;
  if (sameFiles(theirs, files)) return [{ ...text, seen: newest }];
  if (typedAt !== undefined && typedAt >= newest.at) {
    const notice: Notice = { kind: 'other-tab', end: 'won', before: theirs };
    return [
      { ...text, seen: newest, notice },
      { what: 'other-tab', files: newest.files, at: newest.at },
    ];
  }
  const isFile = newest.session === fileSession;
  const notice: Notice | undefined = !isFile
    ? { kind: 'other-tab', end: 'lost', ...(isLocal && { before: files }) }
    : isLocal
      ? { kind: 'file', before: files }
      : // An editor may save several times before the learner has read where their text is.
        text.notice?.kind === 'file'
        ? text.notice
        : undefined;
  const next: Text = { files: theirs, seen: newest, isLocal: false, edition: edition + 1, notice };
  if (!isLocal) return [next];
  const at = Math.min(typedAt ?? seen?.at ?? newest.at, newest.at - 1);
  return [next, { what: isFile ? 'before-file' : 'other-tab', files, at }];
}

interface Options {
  readonly now?: () => number;
  /** Calls back after this many milliseconds. @returns a function that cancels the call */
  readonly after?: (milliseconds: number, then: () => void) => () => void;
}

/** The longest time until a keystroke is stored, in milliseconds. */
export const SAVE_WITHIN = 250;

/**
 * The text of one exercise or example in one tab, kept in sync with the store: what is typed here is stored a moment
 * later, and what another tab stores appears here.
 *
 * @param original the text in this edition of the course
 */
export function createDraft(
  progress: Progress,
  subject: Subject,
  original: Files,
  { now = Date.now, after = afterTimeout }: Options = {},
) {
  const readFiles = () => progress.readFiles(subject, original);
  let text: Text = { files: readFiles(), seen: progress.newest(subject), isLocal: false, edition: 0 };
  let state: DraftState = {
    edition: 0,
    edited: !sameFiles(text.files, original),
    saved: 'saved',
    oldOriginal: oldOriginal(),
  };
  let callOff = () => {};
  const listeners = new Set<() => void>();
  const leave = progress.subscribe(follow);

  function oldOriginal(): Files | undefined {
    const history = progress.history(subject);
    const begun = originalOf(history);
    const untouched = history.at(-1)?.what === 'original' || sameFiles(text.files, original);
    return begun && !untouched && !sameFiles(begun, original) ? begun : undefined;
  }

  function show(next: Text, change?: Partial<DraftState>): void {
    text = next;
    const { files, edition, notice } = text;
    const shown = { ...state, edition, notice, edited: !sameFiles(files, original), ...change };
    if ((Object.keys(shown) as (keyof DraftState)[]).every((key) => shown[key] === state[key])) return;
    state = shown;
    listeners.forEach((listener) => listener());
  }

  const stored = (saved: Saved): void =>
    show({ ...text, seen: progress.newest(subject) }, { saved, oldOriginal: oldOriginal() });

  const archive = ({ files, at, ...mark }: Version): void =>
    stored(progress.archive(subject, files, at, mark));

  /** Stores the text that the editor shows. */
  function save(mark: Mark): void {
    const { files, typedAt } = text;
    text = { ...text, typedAt: undefined };
    stored(progress.save(subject, original, files, mark, typedAt));
  }

  /** Shows what another tab has stored. */
  function follow(): void {
    const newest = progress.newest(subject);
    if (!newest || newest.session === progress.session || isSame(newest, text.seen)) return;
    const [next, past] = receive(text, newest, readFiles());
    show(next);
    if (past) archive(past);
    if (next.typedAt !== undefined) save({ what: 'edited' });
  }

  function catchUp(): void {
    progress.refresh();
    follow();
  }

  function flush(): void {
    callOff();
    catchUp();
    if (text.typedAt !== undefined) save({ what: 'edited' });
  }

  /** Puts another text into the editor. The old one stays in the history. */
  function replace(files: Files, mark: Mark, kind: Replaced): void {
    if (sameFiles(files, text.files)) return;
    flush();
    show({ ...text, files, isLocal: true, edition: text.edition + 1, notice: { kind, before: text.files } });
    save(mark);
  }

  return {
    original,
    files: () => text.files,
    state: () => state,
    history: () => progress.history(subject),

    /** Handles a keystroke. It costs next to nothing, because the text is stored later. */
    type(path: string, code: string): void {
      if (text.files[path] === code) return;
      if (text.typedAt === undefined) callOff = after(SAVE_WITHIN, flush);
      show({ ...text, files: { ...text.files, [path]: code }, typedAt: now(), isLocal: true });
    },

    /** Stores at once what was typed, because the page is about to be hidden or the text is about to run. */
    flush,

    /** Shows what another tab stored while this page was frozen. */
    catchUp,

    /** Records the result for a text, even if the editor shows another one now. */
    mark(files: Files, at: number, mark: Mark): void {
      flush();
      if (sameFiles(files, original)) return;
      if (sameFiles(files, text.files)) save(mark);
      else archive({ ...mark, files, at: Math.min(at, (text.seen?.at ?? at) - 1) });
    },

    /** Stores the verdict on an exercise, and reports if that fails. */
    saveVerdict: (verdict: Verdict, by?: JudgedBy): void =>
      show(text, { saved: progress.saveVerdict(subject.slice(subject.indexOf(':') + 1), verdict, by) }),

    replace: (files: Files): void => replace(files, { what: 'edited' }, 'restored'),

    /** Replaces the learner's text with somebody else's, or with a run from the cluster lab. */
    adopt: (files: Files, from: 'link' | 'lab' = 'link'): void =>
      replace(files, { what: 'imported' }, from === 'lab' ? 'from-lab' : 'adopted'),

    restore({ files, at: _at, session: _session, ...mark }: Version): void {
      replace({ ...text.files, ...files }, mark, 'restored');
    },

    reset(): void {
      if (sameFiles(text.files, original)) return;
      flush();
      save({ what: 'before-reset' });
      replace(original, { what: 'original' }, 'reset');
    },

    dismiss: (): void => show({ ...text, notice: undefined }),

    /** Records that the learner has seen the changes in this edition. */
    acceptEdition(): void {
      flush();
      stored(progress.acceptEdition(subject, original));
    },

    /** Calls the listener when any tab has stored something. @returns a function that unsubscribes */
    onStored: (listener: () => void): (() => void) => progress.subscribe(listener),

    /** Calls the listener when `state` has changed. @returns a function that unsubscribes */
    subscribe(listener: () => void): () => void {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },

    close(): void {
      flush();
      leave();
      listeners.clear();
    },
  };
}

/** A draft in the page's own store. */
export const openDraft = (subject: Subject, original: Files): Draft =>
  createDraft(pageProgress(), subject, original);

export type Draft = ReturnType<typeof createDraft>;

const isSame = (a: Version, b: Version | undefined) => a.at === b?.at && a.session === b.session;

function afterTimeout(milliseconds: number, then: () => void): () => void {
  const timer = setTimeout(then, milliseconds);
  return () => clearTimeout(timer);
}
