import type { DiffLine } from '../../../features/progress/unified-diff.ts';
import styles from './FilesDiff.module.css';

/** Removed and added lines between those that stay, as rows of a table. */
export const DiffLines = ({
  lines,
  caption,
}: {
  lines: readonly DiffLine[];
  caption?: string | undefined;
}) => (
  <table className={styles.diff}>
    {caption !== undefined && <caption>{caption}</caption>}
    <tbody>
      {lines.slice(0, mostLines).map((line, index) => (
        <Line key={index} line={line} />
      ))}
      {lines.length > mostLines && (
        <tr data-kind="skipped">
          <td>⋯</td>
          <td>{lines.length - mostLines} more lines</td>
        </tr>
      )}
    </tbody>
  </table>
);

/** A text can have more lines than a page can show. */
const mostLines = 2_000;

const signs = { same: '', gone: '−', come: '+' } as const;

function Line({ line }: { line: DiffLine }) {
  if (line.kind === 'skipped')
    return (
      <tr data-kind="skipped">
        <td>⋯</td>
        <td>{line.lines === 1 ? '1 unchanged line' : `${line.lines} unchanged lines`}</td>
      </tr>
    );
  return (
    <tr data-kind={line.kind}>
      <td>{signs[line.kind]}</td>
      <td>{line.text}</td>
    </tr>
  );
}
