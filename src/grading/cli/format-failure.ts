import {
  describeError,
  explainFailure,
  historySections,
  type ExplainedHistory,
} from '../verdict/explain-failure.ts';
import type { PrintedCall, PrintedValue } from '../verdict/format-call.ts';
import { failureKindLabels } from '../verdict/format-verdict.ts';
import type { Failure, ValueDifference } from '../verdict/verdict.ts';
import { truncateWithEllipsis } from '../../lib/text/truncate.ts';
import { alignColumns } from '../../lib/text/align-columns.ts';

type Paint = (text: string) => string;

export interface FailureFormat {
  /** The learner's file, relative to the repository's root. */
  readonly path: string;
  readonly columns: number;
  readonly style?: { readonly bad: Paint; readonly quiet: Paint };
  /** Whether to unfold long histories and values. */
  readonly isFull?: boolean;
}

const noStyle = { bad: (text: string) => text, quiet: (text: string) => text };

/** A failed test as lines of text, in the same order as in the page. */
export function formatTestFailure(test: string, failure: Failure, format: FailureFormat): string[] {
  const { columns, style = noStyle, isFull = false } = format;
  const explanation = explainFailure(test, failure);
  const { title, detail, notes, history, calls, differences, moreDifferences } = explanation;
  const linesOf = (texts: readonly string[]) => texts.flatMap((text) => text.split('\n')).filter(Boolean);
  const location = formatLocation(failure, format);
  const blocks = [
    ...(location.length === 0
      ? [linesOf([detail, ...notes])]
      : [linesOf([detail]), location, linesOf(notes)]),
    history.length === 0
      ? []
      : [...(notes.at(-1)?.endsWith(':') ? [] : ['What happened:']), ...formatHistory(explanation, isFull)],
    calls.flatMap((call) => ['Last call:', ...formatCall(call, isFull)]),
    [
      ...formatTable(differences, columns - 2, style.quiet),
      ...(moreDifferences > 0 ? [`… and ${moreDifferences} more`] : []),
    ],
  ];
  const body = blocks
    .filter((lines) => lines.length > 0)
    .flatMap((lines, at) => (at === 0 ? lines : ['', ...lines]));
  // The trace comes first, so that it doesn't push the explanation off the screen.
  const trace = failure.trace ? ['Every event of the failed run:', ...failure.trace, ''] : [];
  return [...trace, `${style.bad('✗')} ${title}`, ...body.map((line) => line && `  ${line}`)];
}

/** A failure of the whole file, such as a syntax error, as lines of text. */
export const formatFileFailure = (failure: Failure, format: FailureFormat): string[] =>
  [
    ...`${(format.style ?? noStyle).bad(failureKindLabels[failure.kind])}: ${describeError(failure)}`.split(
      '\n',
    ),
    ...formatLocation(failure, format),
  ].map((line) => `  ${line}`);

export function formatHistory(explanation: ExplainedHistory, isFull = false): string[] {
  const steps = explanation.history;
  const lines = steps.map((step, at) => `  ${String(at + 1).padStart(String(steps.length).length)}. ${step}`);
  if (isFull) return lines;
  return historySections(explanation).flatMap(({ from, to, isFolded }) =>
    isFolded ? [`  … ${to - from} more steps (npm test shows them with --full)`] : lines.slice(from, to),
  );
}

export function formatCall({ name, args, result }: PrintedCall, isFull = false): string[] {
  const show = ({ name, text, unfolded = text }: PrintedValue) =>
    `${name === undefined ? '' : `${name}: `}${isFull ? unfolded : text}`;
  const returned = result ? ` returned ${show(result)}` : '';
  if (args.length === 0) return [`${name}()${returned}`];
  return [`${name}(`, ...args.map((argument) => `  ${show(argument)},`), `)${returned}`];
}

/** Values are never cut off: if the columns don't fit, each value gets a line of its own. */
function formatTable(differences: readonly ValueDifference[], columns: number, quiet: Paint): string[] {
  if (differences.length === 0) return [];
  const rows = differences.map(
    ({ at, expected = '(nothing)', received = '(missing)' }) => [at, expected, received] as const,
  );
  const lines = alignColumns([['field', 'expected', 'received'], ...rows]);
  if (lines.some((line) => line.length > columns))
    return rows.flatMap(([at, expected, received]) => [
      at,
      `  ${quiet('expected')}  ${expected}`,
      `  ${quiet('received')}  ${received}`,
    ]);
  return [quiet(lines[0]!), ...lines.slice(1)];
}

function formatLocation(
  { line, column, frame }: Failure,
  { path, columns, style = noStyle }: FailureFormat,
): string[] {
  if (line === undefined) return [];
  // Code is cut off instead of wrapped, so that a column marker stays aligned. A line that threw has none.
  const code =
    frame
      ?.split('\n')
      .map((text) =>
        column === undefined && text.startsWith('>') ? text : truncateWithEllipsis(text, columns - 2),
      ) ?? [];
  return [`${path}:${line}${column === undefined ? '' : `:${column}`}`, ...code].map((text) =>
    style.quiet(text),
  );
}
