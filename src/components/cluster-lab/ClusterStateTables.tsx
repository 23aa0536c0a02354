import { useMemo } from 'react';
import { clusterFrameAt, leaderOf, type ClusterFrame, type NodeFrame } from '../../figures/cluster/frame.ts';
import { formatLogTerms, formatFlight, formatRole } from '../../figures/cluster/format.ts';
import type { Playhead } from '../../figures/playhead.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import type { InspectorSelection } from '../figures/inspector/SelectionDetails.tsx';
import { Button } from '../ui/Button.tsx';
import styles from './ClusterStateTables.module.css';

interface ClusterStateTablesProps {
  readonly indexedTrace: IndexedTrace;
  readonly playhead: Playhead;
  readonly selected?: InspectorSelection | null;
  readonly onSelect?: (selected: InspectorSelection | null) => void;
}

/** The cluster at the playhead as tables and lists: a complete text alternative to the diagram. */
export function ClusterStateTables({
  indexedTrace,
  playhead,
  selected = null,
  onSelect,
}: ClusterStateTablesProps) {
  const { event, time } = playhead;
  const frame = useMemo(() => clusterFrameAt(indexedTrace, { event, time }), [indexedTrace, event, time]);
  return (
    <div className={styles.list}>
      <Servers {...{ frame, selected, onSelect }} />
      <Messages {...{ frame, selected, onSelect }} />
      <Links frame={frame} />
      <Clients frame={frame} />
    </div>
  );
}

type PartProps = Pick<ClusterStateTablesProps, 'selected' | 'onSelect'> & { readonly frame: ClusterFrame };

function Servers({ frame, selected, onSelect }: PartProps) {
  const leader = leaderOf(frame.nodes);
  return (
    <div className={styles.scroll}>
      <table>
        <thead>
          <tr>
            {['Server', 'Role', 'Term', 'Voted for', 'Log', 'Committed', 'Applied', 'Timer'].map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
            {leader && <th scope="col">matchIndex and nextIndex on {leader.name}</th>}
          </tr>
        </thead>
        <tbody>
          {frame.nodes.map((node) => (
            <tr key={node.name}>
              <th scope="row">
                <SelectButton
                  words={node.name}
                  isChosen={selected?.kind === 'node' && selected.name === node.name}
                  onChoose={(chosen) => onSelect?.(chosen ? { kind: 'node', name: node.name } : null)}
                />
              </th>
              <Server node={node} />
              {leader && <td>{positionsOf(leader, node)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Server({ node }: { readonly node: NodeFrame }) {
  const { server, status, timers } = node;
  if (!server)
    return (
      <>
        <td>{formatRole(node)}</td>
        <td colSpan={6} />
      </>
    );
  const votes = server.votes.length > 0 ? `, with votes from ${server.votes.join(', ')}` : '';
  const follows = server.leader === null || status === 'down' ? '' : ` of ${server.leader}`;
  return (
    <>
      <td>
        {formatRole(node)}
        {follows}
        {votes}
      </td>
      <td>{server.currentTerm}</td>
      <td>{server.votedFor ?? 'nobody'}</td>
      <td>{formatLogTerms(server)}</td>
      <td>{status === 'down' ? '' : server.commitIndex}</td>
      <td>{status === 'down' ? '' : server.lastApplied}</td>
      <td>{timers.map(({ name, left }) => `${name}, ${Math.ceil(left)} ms`).join('; ')}</td>
    </>
  );
}

const positionsOf = ({ server }: NodeFrame, { name }: NodeFrame): string => {
  const [match, next] = [server?.matchIndex?.[name], server?.nextIndex?.[name]];
  return match === undefined && next === undefined ? '' : `${match ?? '?'} and ${next ?? '?'}`;
};

function Messages({ frame, selected, onSelect }: PartProps) {
  const { flights } = frame;
  return (
    <>
      <h4>{flights.length === 0 ? 'No messages in flight' : 'Messages in flight'}</h4>
      <ul>
        {flights.slice(0, maxListedMessages).map(({ flight, fate, progress }) => (
          <li key={flight.number}>
            <span>
              <SelectButton
                words={formatFlight(flight, fate)}
                isChosen={selected?.kind === 'message' && selected.number === flight.number}
                onChoose={(chosen) => onSelect?.(chosen ? { kind: 'message', number: flight.number } : null)}
              />
              {fate === 'flies' && (
                <span className={styles.aside}> {Math.round(progress * 100)}% of the way</span>
              )}
            </span>
          </li>
        ))}
      </ul>
      {flights.length > maxListedMessages && (
        <p className={styles.aside}>And {flights.length - maxListedMessages} more.</p>
      )}
    </>
  );
}

const maxListedMessages = 60;

function Links({ frame: { cuts } }: { readonly frame: ClusterFrame }) {
  if (cuts.length === 0) return null;
  return (
    <>
      <h4>Cut links</h4>
      <ul>
        {cuts.map(({ from, to, since }) => (
          <li key={`${from} ${to}`}>
            from {from} to {to}, since {since} ms
          </li>
        ))}
      </ul>
    </>
  );
}

function Clients({ frame: { pendingRequests } }: { readonly frame: ClusterFrame }) {
  if (pendingRequests.length === 0) return null;
  return (
    <>
      <h4>Waiting clients</h4>
      <ul>
        {pendingRequests.map(({ client, request, command, to, since }) => (
          <li key={`${client} ${request}`}>
            {client} sent “{String(command)}” to {to} at {since} ms
          </li>
        ))}
      </ul>
    </>
  );
}

interface SelectButtonProps {
  readonly words: string;
  readonly isChosen: boolean;
  readonly onChoose: (chosen: boolean) => void;
}

function SelectButton({ words, isChosen, onChoose }: SelectButtonProps) {
  return (
    <Button look="link" aria-pressed={isChosen} onClick={() => onChoose(!isChosen)}>
      {words}
    </Button>
  );
}
