import type { Chosen } from '../../../features/cluster-lab/actions.ts';
import {
  electionTimer,
  machineActions,
  messageActions,
  type Action,
} from '../../../features/cluster-lab/actions.ts';
import { headOf } from '../../../figures/timeline/node-summaries.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { stateAfter } from '../../../figures/trace-index.ts';
import type { Intervention, NodeId } from '../../../sim/index.ts';
import { Button } from '../../ui/Button.tsx';
import styles from './FaultMenu.module.css';

/** What the reader has touched: a node by its name, or a message by the number of its flight. */
export type Touched = { readonly node: NodeId } | { readonly flight: number };

interface DeedsProps {
  readonly story: TimelineModel;
  readonly event: number;
  readonly touched: Touched;
  readonly onAct: (what: readonly Intervention[]) => void;
  readonly onClose: () => void;
}

/** What can be done to the thing that the reader has touched, each with a sentence that says how it differs. */
export function Deeds({ story, event, touched, onAct, onClose }: DeedsProps) {
  const { title, actions } =
    'node' in touched ? ofNode(story, event, touched.node) : ofMessage(story, touched.flight);
  return (
    <div className={styles.deeds} role="group" aria-label={title}>
      <p>
        <b>{title}</b>
      </p>
      <ActionList {...{ actions, onAct }} />
      <Button look="link" onClick={onClose}>
        Close
      </Button>
    </div>
  );
}

interface ActionListProps extends Pick<DeedsProps, 'onAct'> {
  readonly actions: readonly Action[];
  /** Whether the keys of the actions work here. */
  readonly hasKeys?: boolean;
}

export const ActionList = ({ actions, onAct, hasKeys = false }: ActionListProps) => (
  <ul className={styles.actions}>
    {actions.map(({ label, key, means, does }) => (
      <li key={label}>
        <Button aria-keyshortcuts={hasKeys ? key : undefined} onClick={() => onAct(does)}>
          {label}
        </Button>{' '}
        {means}
      </li>
    ))}
  </ul>
);

function ofNode(
  { frames }: TimelineModel,
  event: number,
  node: NodeId,
): { title: string; actions: readonly Action[] } {
  const { nodes, cuts } = stateAfter(frames, event);
  const { status, timers, state } = nodes.get(node)!;
  const others = frames.trace.nodes.filter((other) => other !== node);
  const chosen: Chosen = {
    node,
    nodes: frames.trace.nodes,
    status,
    isCutOff: others.length > 0 && others.every((other) => cuts.has(`${node} ${other}`)),
    isMember: null,
    leader: null,
    administrator: 'admin',
    timer: electionTimer(timers.map(({ name }) => name)),
  };
  const votes = headOf(state).role !== undefined;
  return {
    title: node,
    actions: machineActions(chosen).filter(({ key }) => votes || key !== 't'),
  };
}

function ofMessage(
  { messages }: TimelineModel,
  number: number,
): { title: string; actions: readonly Action[] } {
  const found = messages.find(({ flight }) => flight.number === number)!;
  const { from, to } = found.flight;
  return { title: `“${found.words}” from ${from} to ${to}`, actions: messageActions(found.flight) };
}
