import { useCallback, useEffect, useRef, useState } from 'react';
import { useLocation } from '@docusaurus/router';
import { labRunHashPrefix } from '../../../labs/run-link.ts';
import type { LabReport } from '../../../labs/report.ts';
import { findDevServer } from '../../../features/progress/dev-server.ts';
import type { LabRun, LabRuns as RunsOnDisk } from '../../../features/progress/file-sync-client.ts';
import lesson from '../lesson.module.css';
import { RunPicture } from '../../figures/RunPicture.tsx';
import { Button } from '../../ui/Button.tsx';
import { Notice } from '../../ui/Notice.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { columnOf, columnOfReference, measures, titleOf } from './columns.ts';
import { references } from './references.ts';
import styles from './LabRuns.module.css';

/**
 * Compares the engines on which the learner has run the lab, and draws a run. Before the first run, and on a built
 * site, it shows reference figures.
 */
export function LabRuns() {
  const { runs, open } = useLabRuns();
  const [shown, setShown] = useState<LabReport | { readonly problem: string }>();
  const picture = useRef<HTMLElement>(null);
  const { hash } = useLocation();
  const isOwn = runs.length > 0;
  const columns = isOwn ? runs.map(columnOf) : references.map(columnOfReference);

  const show = useCallback(
    (engine: string) => open(engine).then(setShown, ({ message }: Error) => setShown({ problem: message })),
    [open],
  );
  useEffect(() => {
    if (hash.startsWith(labRunHashPrefix)) void show(hash.slice(labRunHashPrefix.length));
  }, [hash, show]);
  useEffect(() => picture.current?.scrollIntoView({ block: 'nearest' }), [shown]);

  return (
    <figure className={lesson.figure} data-lab-runs={isOwn ? 'own' : 'reference'}>
      <table className={styles.table}>
        <caption>
          {isOwn
            ? 'Your latest run of the lab on each engine'
            : 'Lab results for each engine: the range over several runs on two busy cores'}
        </caption>
        <thead>
          <tr>
            <td />
            {columns.map(({ engine }) => (
              <th key={engine} scope="col">
                {titleOf(engine)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {measures.map((measure, row) => (
            <tr key={measure}>
              <th scope="row">{measure}</th>
              {columns.map(({ engine, answers }) => (
                <td key={engine}>{answers[row]}</td>
              ))}
            </tr>
          ))}
          {isOwn && (
            <tr>
              <th scope="row">Timeline</th>
              {columns.map(({ engine }) => (
                <td key={engine}>
                  <Button
                    look="link"
                    aria-label={`Show the run on ${titleOf(engine)}`}
                    onClick={() => void show(engine)}
                  >
                    Show
                  </Button>
                </td>
              ))}
            </tr>
          )}
        </tbody>
      </table>
      <p className={styles.how}>
        {isOwn ? (
          <>
            <code>npm run lab</code> lists all engines.
          </>
        ) : (
          <>
            To run your own bank account on one of these engines, see <code>npm run lab</code>. Under{' '}
            <code>npm start</code>, this table then shows your runs.
          </>
        )}
      </p>
      {shown && 'problem' in shown && <Notice role="alert">{shown.problem}</Notice>}
      {shown && 'trace' in shown && (
        <Panel ref={picture} className={styles.picture}>
          <RunPicture
            key={shown.engine}
            trace={shown.trace}
            label={`The run on ${titleOf(shown.engine)}`}
            find="crashes"
          />
        </Panel>
      )}
    </figure>
  );
}

/** A build has no dev server that could hand out the runs, so the bundler leaves this code out. */
const load =
  process.env.NODE_ENV === 'production'
    ? undefined
    : () => import(/* webpackChunkName: "lockstep-disk" */ '../../../features/progress/file-sync-client.ts');

/** The learner's runs of the labs, if the dev server shows them to this page. */
function useLabRuns() {
  const [runs, setRuns] = useState<readonly LabRun[]>([]);
  const source = useRef<Promise<RunsOnDisk>>(undefined);

  useEffect(() => {
    const door = load && findDevServer();
    if (!load || !door) return;
    source.current = load().then(({ connectDisk }) => connectDisk(door));
    // While the server cannot be reached, the table stays as it is.
    const read = () => void source.current?.then((disk) => disk.runs()).then(setRuns, () => {});
    read();
    // The learner comes back from the terminal, where a lab may have ended.
    addEventListener('focus', read);
    return () => removeEventListener('focus', read);
  }, []);

  /** The run with its picture. Undefined on a built site. @throws DiskError */
  const open = useCallback(async (engine: string) => (await source.current)?.run(engine), []);
  return { runs, open };
}
