import type { Time } from '../../sim/index.ts';
import type { Demo, PrecomputedDemoData, DemoResult } from './demo.ts';

/** The text around a figure: the outcome, its cause, and a suggested next step. */
export interface OutcomeDescription {
  readonly headline: string;
  readonly description: string;
  /** What the reader can do next. */
  readonly next: string;
}

/**
 * Describes a run and suggests the next step.
 *
 * @param failureCount how many of the other runs fail with the same settings
 */
export function describeRun(
  { choice, fault, precomputed, seedVariation }: Demo,
  run: DemoResult,
  isFixed: boolean,
  failureCount: number,
): OutcomeDescription {
  const { headline, why, isBroken } = run;
  const canFix = precomputed.code !== '' && !isFixed;
  const fix = canFix ? 'Now apply the fix.' : '';
  if (isBroken) {
    const otherwise = choice ? `Try the other action${canFix ? ', then apply the fix' : ''}.` : fix;
    return { headline, description: why, next: isFixed ? '' : (fault?.instruction ?? otherwise) };
  }
  const others =
    seedVariation !== undefined && failureCount > 0
      ? ` This run passes, but ${failureCount} of 100 others still ${failureCount === 1 ? 'fails' : 'fail'}.`
      : '';
  return {
    headline,
    description: why + others,
    next: isFixed && fault ? 'Drag the handle to try other timings.' : fix,
  };
}

/** The text with a period at its end, unless it already ends like a sentence. */
export const withFinalPeriod = (text: string): string => (/[.?!]["”]?$/.test(text) ? text : `${text}.`);

/**
 * The code of a demo as a diff that applies the fix. Usually the fix is an inserted line. It replaces a line
 * that it would make dead code: a `return` right below it, or a declaration right above it whose value it
 * overwrites.
 */
export function fixAsDiff({ code, fixLine }: Pick<PrecomputedDemoData, 'code' | 'fixLine'>) {
  const lines: { text: string; change?: 'ins' | 'del' }[] = code.split('\n').map((text) => ({ text }));
  const [before, fix, after] = [lines[fixLine - 1], lines[fixLine], lines[fixLine + 1]];
  if (!fix) return lines;
  fix.change = 'ins';
  const [, indent, name, value] = /^( *)(?:return\b|(\w+) = (.*))/.exec(fix.text) ?? [];
  if (name === undefined && after?.text.startsWith(`${indent}return`))
    lines.splice(fixLine, 2, { ...after, change: 'del' }, fix);
  const declaration = name && new RegExp(`^${indent}let ${name}\\b.*? = `).exec(before?.text ?? '');
  if (declaration && !new RegExp(`(?<![.\\w'])${name}\\b`).test(value!)) {
    before!.change = 'del';
    fix.text = declaration[0] + value;
  }
  return lines;
}

/** `Tuesday 7:12`, for times in days. */
export const weekdayFormatter =
  (days: readonly string[]) =>
  (at: Time): string => {
    if (at < 0) return 'the beginning';
    const minutes = Math.round((at % 1) * 24 * 60);
    const clock = `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;
    return days[Math.floor(at)]! + (minutes === 0 ? '' : ` ${clock}`);
  };
