import type { CSSProperties } from 'react';
import type { DiffLine } from '../../../features/progress/unified-diff.ts';
import styles from './FilesDiff.module.css';

/** Converts a line of code to HTML, in which the code is escaped. */
type Highlighter = (line: string) => string;

/** A unified diff, as a table with one row per line. A row has its indentation as `--indent`, for a style that wraps it. */
export const DiffLines = ({
  lines,
  caption,
  highlight,
}: {
  lines: readonly DiffLine[];
  caption?: string | undefined;
  highlight?: Highlighter;
}) => (
  <table className={styles.diff}>
    {caption !== undefined && <caption>{caption}</caption>}
    <tbody>
      {lines.slice(0, maxLines).map((line, index) => (
        <Line key={index} line={line} highlight={highlight} />
      ))}
      {lines.length > maxLines && (
        <tr data-kind="skipped">
          <td>⋯</td>
          <td>{lines.length - maxLines} more lines</td>
        </tr>
      )}
    </tbody>
  </table>
);

/** Limits the size of the DOM for very long texts. */
const maxLines = 2_000;

const signs = { same: '', removed: '−', added: '+' } as const;

function Line({ line, highlight }: { line: DiffLine; highlight: Highlighter | undefined }) {
  if (line.kind === 'skipped')
    return (
      <tr data-kind="skipped">
        <td>⋯</td>
        <td>{line.lines === 1 ? '1 unchanged line' : `${line.lines} unchanged lines`}</td>
      </tr>
    );
  // An empty cell would be missing from a copied selection.
  const text = line.text || '\n';
  return (
    <tr data-kind={line.kind} style={{ '--indent': `${line.text.search(/\S|$/)}ch` } as CSSProperties}>
      <td>{signs[line.kind]}</td>
      {highlight ? <td dangerouslySetInnerHTML={{ __html: highlight(text) }} /> : <td>{text}</td>}
    </tr>
  );
}
