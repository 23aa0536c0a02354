import { useEffect, useRef, type ReactNode, type RefObject } from 'react';
import { createPortal } from 'react-dom';
import type { CutLink } from '../../figures/cluster-state.ts';
import type { Intervention, NodeId, Scenario } from '../../sim/index.ts';
import { parseLabCommand } from '../../features/cluster-lab/parse-command.ts';
import {
  serverFaultActions,
  messageFaultActions,
  serverAdminActions,
  linkToggleIntervention,
} from '../../features/cluster-lab/actions.ts';
import { ClientCommandForm, ScenarioCommandForm } from './CommandForms.tsx';
import type { ResolvedSelection } from './selection.ts';
import { Button, JoinedButtonPair, ButtonRow, Select } from '../ui/Button.tsx';
import { Panel } from '../ui/Panel.tsx';
import { FaultActionButtons } from '../figures/Timeline/FaultMenu.tsx';
import { useInView, useIsBelowViewport } from '../ui/useInView.ts';
import styles from './Lab.module.css';

interface ActionsPanelProps {
  readonly chosen: ResolvedSelection;
  readonly act: (what: readonly Intervention[]) => void;
  readonly nodes: readonly NodeId[];
  readonly cuts: readonly CutLink[];
  /** Whether an action now would branch the run. */
  readonly forks: boolean;
  readonly system: Scenario;
  /** The client that sends the reader’s next request. */
  readonly client: NodeId;
  /** A description of the reader's last action, or an empty string. */
  readonly done: string;
  readonly onUndo?: () => void;
  readonly lab: RefObject<Element | null>;
  /** Clears the selection. */
  readonly onClose: () => void;
}

/** The actions available at the playhead, for the selection and for the whole cluster. */
export function ActionsPanel(props: ActionsPanelProps) {
  const { chosen: selection, act, nodes, cuts, forks, system, client, done, onUndo, lab, onClose } = props;
  const to = selection?.kind === 'server' ? selection.server.node : null;
  const place = useRef<HTMLDivElement>(null);
  const isBelow = useIsBelowViewport(place);
  const isSheet = useInView(lab) && isBelow && selection !== null;
  // Scroll the lab to the top, so that the bottom sheet doesn't cover the selection.
  useEffect(() => {
    if (isSheet && lab.current!.getBoundingClientRect().top > 0) lab.current!.scrollIntoView();
  }, [isSheet, lab]);
  return (
    <Panel className={styles.controls}>
      <div ref={place} className={styles.chosen}>
        {selection === null || isSheet ? (
          <NetworkActions act={act} anyCut={cuts.length > 0} />
        ) : (
          <SelectionActions {...{ chosen: selection, nodes, cuts, act }} />
        )}
      </div>
      {isSheet && (
        <Sheet onClose={onClose}>
          <SelectionActions {...{ chosen: selection, nodes, cuts, act }} />
        </Sheet>
      )}
      <ClientCommandForm {...{ nodes, act, to, system, client }} />
      <ScenarioCommandForm {...{ nodes, act, system }} />
      <p className={styles.last}>
        {forks ? (
          <>Acting at this earlier time starts a second run. You can compare it with the original.</>
        ) : done === '' ? (
          <>Actions take effect at the current time.</>
        ) : (
          <span role="status">Last action: {done}.</span>
        )}{' '}
        {onUndo && (
          <Button look="link" onClick={onUndo}>
            Undo
          </Button>
        )}
      </p>
    </Panel>
  );
}

/** A bottom sheet for the selection's actions, used while their place in the panel is below the viewport. */
const Sheet = ({ onClose, children }: { readonly onClose: () => void; readonly children: ReactNode }) =>
  createPortal(
    <aside className={styles.sheet} aria-label="Actions for the selection">
      {children}
      <Button className={styles.close} onClick={onClose}>
        Close
      </Button>
    </aside>,
    document.body,
  );

function SelectionActions({
  chosen: selection,
  nodes,
  cuts,
  act,
}: { readonly chosen: NonNullable<ResolvedSelection> } & Pick<ActionsPanelProps, 'nodes' | 'cuts' | 'act'>) {
  if (selection.kind === 'message')
    return (
      <>
        <p className={styles.title}>{selection.words}</p>
        <FaultActionButtons actions={messageFaultActions(selection.message)} onAct={act} hasKeys />
      </>
    );
  return (
    <>
      <p className={styles.title}>
        <b>{selection.server.node}</b> {selection.words}
      </p>
      <FaultActionButtons actions={serverFaultActions(selection.server)} onAct={act} hasKeys />
      <details>
        <summary>Links, disk, snapshots and membership</summary>
        <FaultActionButtons actions={serverAdminActions(selection.server)} onAct={act} hasKeys />
        <LinkToggles node={selection.server.node} {...{ nodes, cuts, act }} />
        <ButtonRow>
          <SettingMenu label="Set disk latency" lines={diskLatenciesOf(selection.server.node)} act={act} />
        </ButtonRow>
      </details>
    </>
  );
}

/** Both directions of each link of a server. */
function LinkToggles({
  node,
  nodes,
  cuts,
  act,
}: { readonly node: NodeId } & Pick<ActionsPanelProps, 'nodes' | 'cuts' | 'act'>) {
  const cut = new Set(cuts.map(({ from, to }) => `${from} ${to}`));
  const toggle = (from: NodeId, to: NodeId) => {
    const isCut = cut.has(`${from} ${to}`);
    return (
      <Button
        aria-pressed={!isCut}
        aria-label={`Link from ${from} to ${to}`}
        onClick={() => act([linkToggleIntervention(from, to, isCut)])}
      >
        {from === node ? `to ${to}` : `from ${from}`}
      </Button>
    );
  };
  return (
    <div className={styles.links} role="group" aria-label={`Links of ${node}`}>
      {nodes
        .filter((other) => other !== node)
        .map((other) => (
          <JoinedButtonPair key={other}>
            {toggle(node, other)}
            {toggle(other, node)}
          </JoinedButtonPair>
        ))}
    </div>
  );
}

const latencies = ['latency 5ms to 15ms', 'latency 10ms', 'latency 30ms to 90ms', 'latency about 20ms'];
const diskLatenciesOf = (node: NodeId) =>
  ['0ms', '100ms', '900ms'].map((time) => `syncs take ${time} on ${node}`);
const losses = ['loss 0%', 'loss 10%', 'loss 30%'];

function NetworkActions({
  act,
  anyCut,
}: {
  readonly act: (what: readonly Intervention[]) => void;
  readonly anyCut: boolean;
}) {
  return (
    <>
      <p className={styles.title}>Select a server or a message in the timeline for more actions.</p>
      <ButtonRow>
        <SettingMenu label="Set network latency" lines={latencies} act={act} />
        <SettingMenu label="Set message loss" lines={losses} act={act} />
        <Button aria-keyshortcuts="h" aria-disabled={!anyCut} onClick={() => act([{ kind: 'heal-all' }])}>
          Restore all links
        </Button>
      </ButtonRow>
    </>
  );
}

/** A menu whose options are commands in the scenario language. */
function SettingMenu({
  label,
  lines,
  act,
}: {
  readonly label: string;
  readonly lines: readonly string[];
  readonly act: (what: readonly Intervention[]) => void;
}) {
  return (
    <Select
      aria-label={label}
      value=""
      onChange={({ currentTarget }) => act([parseLabCommand(currentTarget.value, {})])}
    >
      <option value="" disabled>
        {label}
      </option>
      {lines.map((line) => (
        <option key={line} value={line}>
          {line}
        </option>
      ))}
    </Select>
  );
}
