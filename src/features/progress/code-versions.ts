import type { SourceFiles } from '../../grading/sandbox/runner-types.ts';
import { sameFiles } from './same-files.ts';

/**
 * The labels for a version's origin or result. `original` is the course's own stub or example.
 */
export const versionMarks = [
  'original',
  'edited',
  'run',
  'solved',
  'before-reset',
  'before-import',
  'before-file',
  'from-file',
  'other-tab',
  'imported',
] as const;

export type VersionMark =
  | { readonly label: (typeof versionMarks)[number] }
  | { readonly label: 'checked'; readonly passed: number; readonly total: number };

/** The text of one exercise or one live example at one time. */
export type CodeVersion = VersionMark & {
  readonly files: SourceFiles;
  /** Milliseconds since 1970. Unique within a session. */
  readonly at: number;
  /** The visit to the page that wrote it. Only edits of the same visit are merged. */
  readonly session?: string;
  /** Something other than the learner's own editing replaced this text. Read it with `isProtected`. */
  readonly protected?: true;
  /** Only under `npm start`, and never exported. */
  readonly file?: FileRecord;
};

/** How a version relates to the exercise's file in one clone of the course. */
export interface FileRecord {
  /** `LocalServerInfo.place`. */
  readonly clone: string;
  /**
   * Present until the text has reached the file. `replaces` has the fingerprints of the texts that it may overwrite:
   * the one that the edit started from, and those that any window may have sent since.
   */
  readonly unsent?: { readonly replaces: readonly string[] };
}

const replacedLabels = ['before-reset', 'before-import', 'before-file', 'other-tab'] as const;

/** The label that says what replaced a version. */
export type ReplacedLabel = (typeof replacedLabels)[number];

/** A protected version stays in the history until the learner deletes it. */
export const isProtected = (version: CodeVersion): boolean =>
  version.protected === true || replacedLabels.some((label) => label === version.label);

/** Protects a version. One with a test result keeps that as its label. */
export const asProtected = (version: CodeVersion, label?: ReplacedLabel): CodeVersion =>
  label && !versionMarkOutranks(version, { label })
    ? { ...version, label, protected: true }
    : { ...version, protected: true };

/** The `session` of a version that another program wrote to the exercise's file (file-sync.ts). */
export const fileSyncSessionId = 'file';

/** The pause in typing after which the next keystroke begins a new version, in milliseconds. */
const newVersionPauseMs = 30_000;

/** For the versions of one text that aren't protected. The `newest` stay, whatever their size. */
export const historyLimits = { count: 24, bytes: 100_000, newest: 6 };

/** Of two versions with the same text, the mark with the higher rank stays. */
const rank: Readonly<Record<CodeVersion['label'], number>> = {
  edited: 0,
  run: 1,
  'before-reset': 2,
  'before-import': 2,
  'before-file': 2,
  'from-file': 2,
  'other-tab': 2,
  imported: 2,
  checked: 3,
  solved: 3,
  original: 4,
};

/**
 * Log compaction: the same history, but shorter. Equal texts become one version, and so do edits without a pause
 * between them, unless one replaces most of the text. If too many are left, the least useful are dropped, oldest first.
 * The result depends only on the set of versions, so two tabs or two machines with the same versions keep the same ones.
 *
 * @returns the remaining versions, oldest first; the last one is what the editor shows
 */
export function compactHistory(versions: readonly CodeVersion[]): CodeVersion[] {
  const history = coalesce(distinct([...versions].sort(earlierFirst)));
  const routine = new Set(history.filter((version) => !isProtected(version)));
  let bytes = [...routine].reduce((sum, version) => sum + sizeOf(version), 0);
  for (const version of evictableVersions(history, historyLimits.newest)) {
    if (routine.size <= historyLimits.count && bytes <= historyLimits.bytes) break;
    routine.delete(version);
    bytes -= sizeOf(version);
  }
  return history.filter((version) => isProtected(version) || routine.has(version));
}

/**
 * The versions that may be dropped, least useful first. They never include the protected ones, the newest ones, the
 * first that the learner wrote, the newest original, the newest solution, or the learner's last version of a file
 * that an example no longer has.
 */
export function evictableVersions(history: readonly CodeVersion[], newest = 1): CodeVersion[] {
  const written = history.filter(({ label }) => label !== 'original');
  const lastByPath = new Map(
    written.flatMap((version) => Object.keys(version.files).map((path) => [path, version] as const)),
  );
  for (const path of Object.keys(history.at(-1)?.files ?? {})) lastByPath.delete(path);
  const needed = new Set([
    ...history.filter(isProtected),
    ...lastByPath.values(),
    ...history.slice(-newest),
    written[0],
    history.findLast(({ label }) => label === 'original'),
    history.findLast(({ label }) => label === 'solved'),
  ]);
  return history.filter((version) => !needed.has(version)).sort(compareVersionsForEviction);
}

export const compareVersionsForEviction = (a: CodeVersion, b: CodeVersion): number =>
  rank[a.label] - rank[b.label] || earlierFirst(a, b);

/**
 * Whether the label `before` takes precedence when the same text is labeled again. On equal ranks the new
 * label wins, so a newer check replaces `solved`.
 */
export const versionMarkOutranks = (before: VersionMark, after: VersionMark): boolean =>
  rank[before.label] > rank[after.label];

export const isSameVersion = (a: CodeVersion, b: CodeVersion): boolean =>
  a.at === b.at && a.label === b.label && isProtected(a) === isProtected(b) && sameFiles(a.files, b.files);

/** The original that the learner started from, for detecting that the course has changed it. */
export const originalFilesOf = (history: readonly CodeVersion[]): SourceFiles | undefined =>
  history.findLast(({ label }) => label === 'original')?.files;

function distinct(versions: readonly CodeVersion[]): CodeVersion[] {
  const byText = new Map<string, CodeVersion>();
  for (const version of versions) {
    const text = textOf(version.files);
    const before = byText.get(text);
    byText.delete(text); // Moves it to the position of the later version.
    byText.set(text, before ? combineVersions(before, version) : version);
  }
  return [...byText.values()];
}

/** Two versions of the same text as one: the later one, with the higher mark and with the protection of either. */
export function combineVersions(earlier: CodeVersion, later: CodeVersion): CodeVersion {
  const version = versionMarkOutranks(earlier, later)
    ? { ...earlier, at: later.at, session: later.session, file: later.file }
    : later;
  return [earlier, later].some(isProtected) && !isProtected(version) ? asProtected(version) : version;
}

function coalesce(versions: readonly CodeVersion[]): CodeVersion[] {
  const kept: CodeVersion[] = [];
  for (const [index, version] of [...versions.entries()].reverse()) {
    const next = versions[index + 1];
    const isMerged =
      next &&
      !isProtected(version) &&
      version.label === 'edited' &&
      next.label === 'edited' &&
      version.session !== undefined &&
      version.session === next.session &&
      next.at - version.at < newVersionPauseMs &&
      Object.entries(version.files).every(([path, text]) => !isMostlyReplaced(text, kept[0]!.files[path]));
    if (!isMerged) kept.unshift(version);
  }
  return kept;
}

/** In characters. Most of a file can be its task, so losing this much counts even if it's less than half. */
const maxMergedLoss = 200;

function isMostlyReplaced(before: string, after = ''): boolean {
  // Two upper bounds on the characters that are gone: those between the first and the last change, and those of the
  // lines that no longer occur.
  let [start, end] = [0, before.length];
  while (start < end && before[start] === after[start]) start++;
  const growth = after.length - before.length;
  while (end > start && end + growth > start && before[end - 1] === after[end + growth - 1]) end--;
  const linesAfter = new Set(after.split('\n').map((line) => line.trim()));
  const linesGone = before.split('\n').filter((line) => !linesAfter.has(line.trim()));
  const lost = Math.min(end - start, linesGone.join('').length);
  return lost > Math.min(before.length / 2, maxMergedLoss);
}

/** Versions are immutable, and the same ones are compared at every save. */
const texts = new WeakMap<SourceFiles, string>();

function textOf(files: SourceFiles): string {
  let text = texts.get(files);
  if (text === undefined) {
    text = JSON.stringify(Object.entries(files).sort(([a], [b]) => (a < b ? -1 : 1)));
    texts.set(files, text);
  }
  return text;
}

const sizeOf = ({ files }: CodeVersion) => textOf(files).length;

/** A total order, so that the result does not depend on the order of the versions. */
function earlierFirst(a: CodeVersion, b: CodeVersion): number {
  return (
    a.at - b.at ||
    compare(textOf(a.files), textOf(b.files)) ||
    rank[a.label] - rank[b.label] ||
    Number(isProtected(a)) - Number(isProtected(b)) ||
    compare(rest(a), rest(b))
  );
}

const rest = ({ files: _, ...version }: CodeVersion) => JSON.stringify(Object.entries(version).sort());

const compare = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);
