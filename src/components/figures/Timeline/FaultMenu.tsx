import type { SelectedServer } from '../../../features/cluster-lab/actions.ts';
import {
  findElectionTimerName,
  serverFaultActions,
  messageFaultActions,
  type LabAction,
} from '../../../features/cluster-lab/actions.ts';
import { summarizeNode } from '../../../figures/node-summaries.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { clusterStateAfterEvents } from '../../../figures/trace-index.ts';
import type { Intervention, NodeId } from '../../../sim/index.ts';
import { Button } from '../../ui/Button.tsx';
import styles from './FaultMenu.module.css';

/** What the reader has selected in a timeline: a node by its name, or a message by its flight number. */
export type FaultTarget = { readonly node: NodeId } | { readonly flight: number };

interface FaultMenuProps {
  readonly model: TimelineModel;
  readonly event: number;
  readonly target: FaultTarget;
  readonly onAct: (what: readonly Intervention[]) => void;
  readonly onClose: () => void;
}

/** The faults that can be injected into the selected node or message, each with a short explanation. */
export function FaultMenu({ model, event, target, onAct, onClose }: FaultMenuProps) {
  const { title, actions } =
    'node' in target ? nodeMenu(model, event, target.node) : messageMenu(model, target.flight);
  return (
    <div className={styles.menu} role="group" aria-label={title}>
      <p>
        <b>{title}</b>
      </p>
      <FaultActionButtons {...{ actions, onAct }} />
      <Button look="link" onClick={onClose}>
        Close
      </Button>
    </div>
  );
}

interface FaultActionButtonsProps extends Pick<FaultMenuProps, 'onAct'> {
  readonly actions: readonly LabAction[];
  /** Whether the actions' keyboard shortcuts work here. */
  readonly hasKeys?: boolean;
}

export const FaultActionButtons = ({ actions, onAct, hasKeys = false }: FaultActionButtonsProps) => (
  <ul className={styles.actions}>
    {actions.map(({ label, key, description, interventions }) => (
      <li key={label}>
        <Button aria-keyshortcuts={hasKeys ? key : undefined} onClick={() => onAct(interventions)}>
          {label}
        </Button>{' '}
        {description}
      </li>
    ))}
  </ul>
);

function nodeMenu(
  { indexedTrace }: TimelineModel,
  event: number,
  node: NodeId,
): { title: string; actions: readonly LabAction[] } {
  const { nodes, cuts } = clusterStateAfterEvents(indexedTrace, event);
  const { status, timers, state } = nodes.get(node)!;
  const others = indexedTrace.trace.nodes.filter((other) => other !== node);
  const chosen: SelectedServer = {
    node,
    nodes: indexedTrace.trace.nodes,
    status,
    isCutOff: others.length > 0 && others.every((other) => cuts.has(`${node} ${other}`)),
    isMember: null,
    leader: null,
    administrator: 'admin',
    timer: findElectionTimerName(timers.map(({ name }) => name)),
  };
  const hasElections = summarizeNode(state).role !== undefined;
  return {
    title: node,
    actions: serverFaultActions(chosen).filter(({ key }) => hasElections || key !== 't'),
  };
}

function messageMenu(
  { messages }: TimelineModel,
  number: number,
): { title: string; actions: readonly LabAction[] } {
  const found = messages.find(({ flight }) => flight.number === number)!;
  const { from, to } = found.flight;
  return { title: `“${found.words}” from ${from} to ${to}`, actions: messageFaultActions(found.flight) };
}
