import { useMemo, useState } from 'react';
import { deployFix } from '../../systems/shop/replay/deploy-fix.ts';
import { simulateProjectionFix } from '../../systems/shop/replay/fix-projection.ts';
import { rebuild } from '../../systems/shop/replay/rebuild-past-state.ts';
import type { ShopRun } from '../../systems/shop/run.ts';
import type { Time } from '../../sim/index.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { Checkbox } from '../ui/Checkbox.tsx';
import { Panel } from '../ui/Panel.tsx';
import { Tabs } from '../ui/Tabs.tsx';
import { BeforeAfterTable } from './BeforeAfterTable.tsx';
import styles from './LogReplayPanel.module.css';

interface LogReplayPanelProps {
  readonly run: ShopRun;
  /** The selected time; null for the end of the run. */
  readonly at: Time | null;
}

/**
 * What the log can be used for after a run: deploying a fix and replaying, rebuilding a past state, or fixing
 * a read model.
 */
export function LogReplayPanel({ run, at }: LogReplayPanelProps) {
  const [deployed, setDeployed] = useState(false);
  const [gate, setGate] = useState(false);
  const time = at ?? run.outcome.end;
  return (
    <Panel className={styles.replay} aria-label="Replay">
      <Tabs
        label="Uses of the log"
        panels={[
          {
            name: 'Deploy the fix',
            show: () => <DeployFix {...{ run, deployed, gate }} onDeploy={setDeployed} onGate={setGate} />,
          },
          { name: 'Rebuild the past', show: () => <PastState run={run} time={time} /> },
          { name: 'Fix a read model', show: () => <FixReadModel run={run} time={time} /> },
        ]}
      />
    </Panel>
  );
}

interface DeployFixProps {
  readonly run: ShopRun;
  readonly deployed: boolean;
  readonly gate: boolean;
  readonly onDeploy: (deployed: boolean) => void;
  readonly onGate: (gate: boolean) => void;
}

function DeployFix({ run, deployed, gate, onDeploy, onGate }: DeployFixProps) {
  const result = useMemo(() => deployFix(run, { gate }), [run, gate]);
  const replayed = result.kind === 'replayed' ? result : undefined;
  const isGated = run.architecture.name === 'command-sourcing';
  return (
    <div className={styles.part}>
      <p>
        Release 1 takes 10% off orders that cost <em>more than</em> 100.00. Orders of <em>exactly</em> 100.00
        should get the discount too, and release 2 fixes that. Order 2, a chair, costs 100.00.
      </p>
      <ButtonRow>
        <Button aria-pressed={deployed} onClick={() => onDeploy(!deployed)}>
          {deployed ? 'Roll back release 2' : 'Deploy release 2 and replay'}
        </Button>
        {isGated && (
          <Checkbox role="switch" checked={gate} onChange={onGate}>
            replay commands with their original rules
          </Checkbox>
        )}
      </ButtonRow>
      <p
        className={styles.verdict}
        role="status"
        data-nothing={!deployed || undefined}
        data-bad={(deployed && replayed && replayed.contradictions.length > 0) || undefined}
      >
        {deployed ? verdictOf(result) : 'Nothing has been replayed yet.'}
      </p>
      {deployed && replayed && (
        <>
          <BeforeAfterTable
            label="The history of the orders"
            rows={replayed.history}
            headings={['Original history, under release 1', 'Replayed under release 2']}
          />
          <BeforeAfterTable
            label="The final orders"
            rows={replayed.orders}
            headings={['Final orders', 'Orders after the replay']}
          />
        </>
      )}
    </div>
  );
}

function verdictOf(result: ReturnType<typeof deployFix>): string {
  if (result.kind === 'nothing-to-replay') return result.reason;
  const { history, contradictions } = result;
  const count = history.filter(({ differs }) => differs).length;
  const difference =
    count === 0
      ? `None of ${history.length} entries has changed.`
      : `${count} of ${history.length} entries ${count === 1 ? 'has' : 'have'} changed.`;
  return [difference, ...contradictions].join(' ');
}

function PastState({ run, time }: { readonly run: ShopRun; readonly time: Time }) {
  const result = useMemo(() => rebuild(run, time), [run, time]);
  if (result.kind === 'impossible') return <p className={styles.verdict}>{result.reason}</p>;
  return (
    <div className={styles.part}>
      <p>
        Users and orders as they were at {time} ms, a time that you can select in “Step through the run”,
        rebuilt from {result.entries} {run.architecture.name === 'command-sourcing' ? 'commands' : 'events'}.
      </p>
      <div className={styles.lists}>
        <Lines title="Users" lines={result.users} />
        <Lines title="Orders" lines={result.orders} />
      </div>
    </div>
  );
}

function FixReadModel({ run, time }: { readonly run: ShopRun; readonly time: Time }) {
  const result = useMemo(() => simulateProjectionFix(run, time), [run, time]);
  if (result.kind === 'nothing-to-rebuild') return <p className={styles.verdict}>{result.reason}</p>;
  return (
    <div className={styles.part}>
      <p>
        The read model has a bug: it keeps deleted users. The fix is deployed at {time} ms, the moment chosen
        above.
      </p>
      <div className={styles.lists}>
        <Lines title="Without the fix" lines={result.wrong} />
        <Lines title="Fixed, and continued" lines={result.readOn} />
        <Lines title="Fixed, and rebuilt" lines={result.rebuilt} />
      </div>
    </div>
  );
}

function Lines({ title, lines }: { readonly title: string; readonly lines: readonly string[] }) {
  return (
    <div>
      <p className={styles.title}>{title}</p>
      {lines.length === 0 ? (
        <p className={styles.nothing}>none</p>
      ) : (
        <ul className="clean-list">
          {lines.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      )}
    </div>
  );
}
