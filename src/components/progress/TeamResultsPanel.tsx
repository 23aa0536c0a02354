import { Fragment, useMemo, useState } from 'react';
import useBaseUrl from '@docusaurus/useBaseUrl';
import useBrokenLinks from '@docusaurus/useBrokenLinks';
import {
  selfReportedNote,
  teamResults,
  type OpenedProgressFile,
} from '../../features/course/core-results.ts';
import { formatCsv } from '../../lib/text/format-csv.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { FilePickerButton, useFileDrop } from '../ui/FilePickerButton.tsx';
import { Panel } from '../ui/Panel.tsx';
import { saveAsFile } from '../ui/saveAsFile.ts';
import { coreSteps } from './course-data.ts';
import { openProgressFile } from './openProgressFile.ts';
import styles from './Progress.module.css';

const titleOf = (id: string) => coreSteps.find(({ exercise }) => exercise === id)!.title;

/** Shows other people's exported files as tables. It has no access to the store, so it can't import them. */
export function TeamResultsPanel() {
  useBrokenLinks().collectAnchor('team');
  const [files, setFiles] = useState<readonly OpenedProgressFile[]>([]);
  const base = useBaseUrl('/').slice(0, -1);
  // There is no `location` on the server, and no file either.
  const siteUrl = files.length > 0 ? location.origin + base : base;
  const { tables, problems } = useMemo(() => teamResults(files, titleOf, siteUrl), [files, siteUrl]);

  async function add(chosen: readonly File[]) {
    const opened = await Promise.all(chosen.map(openProgressFile));
    setFiles((before) => [...before.filter((old) => !opened.some((file) => isSame(file, old))), ...opened]);
  }

  return (
    <Panel className={styles.keeping} aria-labelledby="team" {...useFileDrop(add)}>
      <h2 id="team">See your team’s results</h2>
      <p>
        If you’ve assigned the core module, ask each person for their exported file, and open the files here.
        Nothing is imported or uploaded, and none of their code runs.
      </p>
      <ButtonRow className={styles.buttons}>
        <FilePickerButton multiple onFiles={add}>
          Open progress files
        </FilePickerButton>
        <Button disabled={files.length === 0} onClick={() => setFiles([])}>
          Clear the tables
        </Button>
        <span className={styles.aside}>or drop the files here</span>
      </ButtonRow>
      <div className={styles.status} role="status" data-kind={problems.length > 0 ? 'error' : 'info'}>
        {files.length > 0 && (
          <p>
            Read {files.length - problems.length} of {files.length} {files.length === 1 ? 'file' : 'files'}.
          </p>
        )}
        {problems.map((problem, index) => (
          <p key={index}>{problem}</p>
        ))}
      </div>
      {tables.map(({ title, csvFileName, columns, rows, links, csvRows = [columns, ...rows] }) => (
        <Fragment key={title}>
          <ButtonRow className={styles.teamHeading}>
            <h3>{title}</h3>
            <Button
              aria-label={`Download CSV: ${title}`}
              onClick={() => saveAsFile({ name: csvFileName, content: formatCsv(csvRows), type: 'text/csv' })}
            >
              Download CSV
            </Button>
          </ButtonRow>
          {/* The table scrolls on a phone, so the keyboard must be able to reach it. */}
          {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
          <table className={styles.team} tabIndex={0} aria-label={title}>
            <thead>
              <tr>
                {columns.map((column) => (
                  <th key={column} scope="col">
                    {column}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {rows.map(([heading, ...results], index) => (
                <tr key={index}>
                  <th scope="row">{heading}</th>
                  {results.map((value, column) => (
                    <td key={column}>
                      {links && column === results.length - 1 ? (
                        // Leaving this page would clear the tables.
                        <a href={links[index]} target="_blank" rel="noreferrer" title="Opens in a new tab">
                          {value}
                        </a>
                      ) : (
                        value
                      )}
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </Fragment>
      ))}
      {tables.length > 0 && <p className={styles.aside}>{selfReportedNote}</p>}
      <p className={styles.aside}>
        On the command line, <code>npm run progress -- ana.json ben.json</code> prints the same tables.
      </p>
    </Panel>
  );
}

/** The name alone isn't enough, because two people's exports from one day can have the same name. */
const isSame = (a: OpenedProgressFile, b: OpenedProgressFile) => JSON.stringify(a) === JSON.stringify(b);
