/* oxlint-disable jsx-a11y/no-redundant-roles, jsx-a11y/no-interactive-element-to-noninteractive-role -- on phones, CSS changes the display of these elements, and some browsers then drop their table semantics */
import type { BeforeAfterLine } from '../../systems/shop/replay/deploy-fix.ts';
import { VisuallyHidden } from '../ui/VisuallyHidden.tsx';
import styles from './LogReplayPanel.module.css';

interface HistoryDiffProps {
  readonly label: string;
  readonly rows: readonly BeforeAfterLine[];
  readonly headings: readonly [before: string, after: string];
}

/** Two histories, entry by entry. Where they differ, both sides are marked. */
export function BeforeAfterTable({ label, rows, headings: [before, after] }: HistoryDiffProps) {
  return (
    <table className={styles.histories} role="table" aria-label={label}>
      <thead role="rowgroup">
        <tr role="row">
          <th role="columnheader" scope="col">
            {before}
          </th>
          <th role="columnheader" scope="col">
            {after}
          </th>
        </tr>
      </thead>
      <tbody role="rowgroup">
        {rows.map(({ before, after, differs }) => (
          <tr key={before} role="row" data-differs={differs || undefined}>
            <td role="cell">{differs ? <del>{before}</del> : before}</td>
            <td role="cell" data-same={!differs || undefined}>
              {differs && <VisuallyHidden>differs: </VisuallyHidden>}
              {differs ? <ins>{after}</ins> : after}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
