import { useMemo } from 'react';
import { frameAt, leaderOf, type Frame, type NodeFrame } from '../../figures/cluster/frame.ts';
import { logInWords, messageInWords, roleInWords } from '../../figures/cluster/words.ts';
import type { Moment } from '../../figures/playhead.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import type { Selection } from '../figures/inspector/Details.tsx';
import { Button } from '../ui/Button.tsx';
import styles from './ClusterList.module.css';

interface ClusterListProps {
  readonly frames: IndexedTrace;
  readonly playhead: Moment;
  readonly selected?: Selection | null;
  readonly onSelect?: (selected: Selection | null) => void;
}

/** The same moment as tables, with everything that the picture shows, for readers who cannot see it or prefer text. */
export function ClusterList({ frames, playhead, selected = null, onSelect }: ClusterListProps) {
  const { event, time } = playhead;
  const frame = useMemo(() => frameAt(frames, { event, time }), [frames, event, time]);
  return (
    <div className={styles.list}>
      <Servers {...{ frame, selected, onSelect }} />
      <Messages {...{ frame, selected, onSelect }} />
      <Links frame={frame} />
      <Clients frame={frame} />
    </div>
  );
}

type PartProps = Pick<ClusterListProps, 'selected' | 'onSelect'> & { readonly frame: Frame };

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
                <Choice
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
        <td>{roleInWords(node)}</td>
        <td colSpan={6} />
      </>
    );
  const votes = server.votes.length > 0 ? `, with votes from ${server.votes.join(', ')}` : '';
  const follows = server.leader === null || status === 'down' ? '' : ` of ${server.leader}`;
  return (
    <>
      <td>
        {roleInWords(node)}
        {follows}
        {votes}
      </td>
      <td>{server.currentTerm}</td>
      <td>{server.votedFor ?? 'nobody'}</td>
      <td>{logInWords(server)}</td>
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
        {flights.slice(0, most).map(({ flight, fate, progress }) => (
          <li key={flight.number}>
            <span>
              <Choice
                words={messageInWords(flight, fate)}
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
      {flights.length > most && <p className={styles.aside}>And {flights.length - most} more.</p>}
    </>
  );
}

const most = 60;

function Links({ frame: { cuts } }: { readonly frame: Frame }) {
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

function Clients({ frame: { asked } }: { readonly frame: Frame }) {
  if (asked.length === 0) return null;
  return (
    <>
      <h4>Waiting clients</h4>
      <ul>
        {asked.map(({ client, request, command, to, since }) => (
          <li key={`${client} ${request}`}>
            {client} sent “{String(command)}” to {to} at {since} ms
          </li>
        ))}
      </ul>
    </>
  );
}

interface ChoiceProps {
  readonly words: string;
  readonly isChosen: boolean;
  readonly onChoose: (chosen: boolean) => void;
}

function Choice({ words, isChosen, onChoose }: ChoiceProps) {
  return (
    <Button look="link" aria-pressed={isChosen} onClick={() => onChoose(!isChosen)}>
      {words}
    </Button>
  );
}
