import type { Parts } from './dependencies.ts';
import { isTypeError } from './type-problems.ts';
import type { ExerciseId, Failure, Lent, Verdict } from './verdict.ts';

/** The parts with which an answer is graded, and which of them are the reference solution's. */
export interface ResolvedDependencies {
  /** Only those that the answer imports, directly or indirectly. */
  readonly parts: Parts;
  readonly lent: readonly Lent[];
}

export interface Lender {
  /** The learner's current answers. */
  readonly own: Parts;
  readonly stubs: Parts;
  readonly references: Parts;
  /** Grades the learner's answer to a part, as its own exercise is graded. @returns `troubleIn` the verdict */
  judge(part: ExerciseId, answer: string): Promise<string | undefined>;
}

/**
 * In an exercise that lends, a part is the learner's if it solves its own exercise. Otherwise the reference solution
 * does its work, so that no earlier exercise can block this one.
 */
export async function resolveDependencies(
  answer: string,
  { own, stubs, references, judge }: Lender,
): Promise<ResolvedDependencies> {
  const parts: Record<ExerciseId, string> = {};
  const lent: Lent[] = [];
  const missing = (part: ExerciseId) => !Object.hasOwn(parts, part) && Object.hasOwn(references, part);
  const troubleWith = (part: ExerciseId, text: string) => {
    if (text === references[part]) return undefined;
    return text === stubs[part] || text.trim() === '' ? notFinished : judge(part, text);
  };
  const add = async (importer: string): Promise<void> => {
    for (const { part, runs } of importedBy(importer)) {
      if (!runs || !missing(part)) continue;
      const why = await troubleWith(part, own[part] ?? '');
      parts[part] = why === undefined ? own[part]! : references[part]!;
      if (why !== undefined) lent.push({ part, why });
      await add(parts[part]);
    }
  };
  /** Parts that do not run: the type checker reads them. */
  const addTypes = (importer: string): void => {
    for (const { part } of importedBy(importer)) {
      if (!missing(part)) continue;
      parts[part] = references[part]!;
      addTypes(parts[part]);
    }
  };
  await add(answer);
  [answer, ...Object.values(parts)].forEach(addTypes);
  return { parts, lent };
}

/** Such as `state-machines/bank-account is the course’s here: yours fails 2 of its 13 tests.` */
export const lentInWords = ({ part, why }: Lent): string =>
  `Using the reference solution for ${part}, because yours ${why}.`;

/** The verdict on an answer that was graded with these parts. */
export const withLent = (verdict: Verdict, lent: readonly Lent[]): Verdict =>
  lent.length === 0 ? verdict : { ...verdict, lent };

/** The parts that a file imports. One of which it imports only types does not run. */
const importedBy = (text: string): readonly { readonly part: ExerciseId; readonly runs: boolean }[] =>
  [...text.matchAll(imports)].map(([, names = '', part]) => ({ part: part!, runs: !onlyTypes.test(names) }));

const imports =
  /(?:^|;)\s*(?:import|export)\b([^'"();=]*?)(?:\bfrom)?\s*['"]#exercise\/([\w-]+\/[\w-]+)['"]/gm;
const onlyTypes = /^\s*(type\b|\{(\s*type\s[^,}]*,?)+\s*\})/;

const notFinished = 'is not finished';

/**
 * Why the answer does not solve its exercise, as the end of a sentence that begins with “yours”. Undefined if it does.
 */
export function troubleIn({ outcome, tests, total, failure }: Verdict): string | undefined {
  if (outcome === 'solved') return undefined;
  const endless = tests.find(({ state }) => state === 'timed-out')?.failure;
  if (failure ?? endless) return failureInWords((failure ?? endless)!);
  const failed = tests.filter(({ state }) => state === 'failed').length;
  return failed === 0 ? notFinished : `fails ${failed} of its ${total} tests`;
}

function failureInWords(failure: Failure): string {
  const { kind, name, line } = failure;
  const where = line === undefined ? '' : ` (line ${line})`;
  if (isTypeError(failure)) return `has a type error${where}`;
  switch (kind) {
    case 'does-not-compile':
      return `does not compile${where}`;
    case 'timed-out':
      return name === 'EndlessLoopError' ? `has an infinite loop${where}` : 'times out';
    case 'out-of-memory':
      return 'runs out of memory';
    case 'tampered':
      return 'changes a built-in';
    case 'nondeterministic':
      return 'isn’t deterministic';
    case 'threw':
    case 'wrong':
      return `throws while loading${where}`;
  }
}
