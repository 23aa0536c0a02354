import { memo, useMemo, type ReactNode } from 'react';
import { formatPath, type ValueChange } from '../../../lib/data/diff.ts';
import { truncateWithEllipsis } from '../../../lib/text/truncate.ts';
import {
  countUnchangedFields,
  formatOnOneLine,
  listChanges,
  maxDiffChanges,
  prettyPrintLines,
} from './state-details.ts';
import { clusterFrameAt, findNode, type NodeFrame } from '../../../figures/cluster/frame.ts';
import { formatRole } from '../../../figures/cluster/format.ts';
import type { MessageFlight } from '../../../figures/cluster-state.ts';
import { eventIndexToDescribe, type Playhead } from '../../../figures/playhead.ts';
import { stepIndexOfEvent, type IndexedTrace } from '../../../figures/trace-index.ts';
import { formatEntry } from '../../../systems/raft/server-view.ts';
import { formatValueCompactly } from '../../../lib/text/describe-value.ts';
import { stateOf, statesAround, type Trace, type TraceEvent } from '../../../sim/index.ts';
import { Button } from '../../ui/Button.tsx';
import styles from './SelectionDetails.module.css';
import { describeEvent, labelOf } from '../../../figures/describe-run.ts';
import type { RaftServerState } from '../../../systems/raft/description/server-state.ts';
import type { SystemDescription } from '../../../sim/trace/description.ts';

/**
 * What the reader has selected in a figure: a node by its name, a message by its flight number, or an event
 * by its index.
 */
export type InspectorSelection =
  | { readonly kind: 'node'; readonly name: string }
  | { readonly kind: 'message'; readonly number: number }
  | { readonly kind: 'event'; readonly event: number };

interface SelectionDetailsProps {
  readonly indexedTrace: IndexedTrace;
  readonly description: SystemDescription;
  readonly playhead: Playhead;
  readonly selected: InspectorSelection | null;
  readonly onEvent: (event: number) => void;
}

/** The details of the selection or, without one, of the latest event. */
export default function SelectionDetails({
  indexedTrace,
  description,
  playhead,
  selected,
  onEvent,
}: SelectionDetailsProps) {
  const { event, time } = playhead;
  const node = useMemo(
    () =>
      selected?.kind === 'node'
        ? findNode(clusterFrameAt(indexedTrace, { event, time }), selected.name)
        : undefined,
    [indexedTrace, event, time, selected],
  );
  if (node) return <NodeDetails node={node} />;
  const flight = selected?.kind === 'message' ? indexedTrace.index.flights[selected.number] : undefined;
  if (flight) return <MessageDetails flight={flight} label={labelOf(description, flight).text} />;
  const shown = selected?.kind === 'event' ? selected.event : eventIndexToDescribe(indexedTrace, event);
  if (shown === null) return <p className={styles.aside}>Nothing has happened yet. Click Next or Play.</p>;
  return <EventDetails key={shown} {...{ indexedTrace, description, onEvent }} selected={shown} />;
}

interface EventDetailsProps extends Omit<SelectionDetailsProps, 'playhead' | 'selected'> {
  readonly selected: number;
}

/** An event's description, the node's state before and after it, its message and its effects. */
const EventDetails = memo(function EventDetails({
  indexedTrace,
  description,
  selected,
  onEvent,
}: EventDetailsProps) {
  const { trace, steps, index } = indexedTrace;
  const event = trace.events[selected]!;
  const { start, end } = steps[stepIndexOfEvent(steps, selected)] ?? { start: selected, end: selected + 1 };
  const others = Array.from({ length: end - start }, (_, offset) => start + offset).filter(
    (each) => each !== selected,
  );
  const message = 'id' in event ? index.flightsById.get(event.id)?.[0]?.message : dataOf(event);
  return (
    <>
      <p className={styles.title}>
        <b>{event.at} ms</b> {describeEvent(indexedTrace, description, selected)}
      </p>
      <div className={styles.columns}>
        <StateChange {...{ trace, selected, event }} />
        {message !== undefined && (
          <section>
            <p className={styles.name}>Message</p>
            <pre>{prettyPrintLines(message, 60).join('\n')}</pre>
          </section>
        )}
      </div>
      {others.length > 0 && (
        <>
          <p className={styles.name}>{start === selected ? 'Effects' : 'In the same step'}</p>
          <ul className={styles.effects}>
            {others.map((each) => (
              <li key={each}>
                <Button variant="link" onClick={() => onEvent(each)}>
                  {describeEvent(indexedTrace, description, each)}
                </Button>
              </li>
            ))}
          </ul>
        </>
      )}
    </>
  );
});

const dataOf = (event: TraceEvent): unknown =>
  event.kind === 'invoke' ? event.command : event.kind === 'return' ? event.reply : undefined;

function StateChange({ trace, selected, event }: { trace: Trace; selected: number; event: TraceEvent }) {
  const node = statefulNodeOf(event, trace);
  const { before, after } = useMemo(() => {
    if (node === undefined) return { before: null, after: null };
    if (!leavesStateUnchanged(event)) return statesAround(trace, selected);
    const state = stateOf(trace, node, selected);
    return { before: state, after: state };
  }, [trace, selected, node, event]);
  const changes = useMemo(() => listChanges(before, after), [before, after]);
  if (node === undefined) return null;
  return (
    <section>
      <p className={styles.name}>{titleOf(node, before, after, changes.length)}</p>
      {before !== null && after !== null && changes.length > 0 && (
        <Changes changes={changes} unchanged={countUnchangedFields(before, after)} />
      )}
      {after !== null &&
        (before === null ? (
          <pre>{prettyPrintLines(after).join('\n')}</pre>
        ) : (
          <FullState name={`${node}’s full state`} state={after} />
        ))}
      {after === null && before !== null && <FullState name={`${node}’s previous state`} state={before} />}
    </section>
  );
}

/** These events don't run the node's program, so its state stays the same. */
const leavesStateUnchanged = ({ kind }: TraceEvent): boolean =>
  kind === 'pause' || kind === 'resume' || kind === 'lose' || kind === 'delay' || kind === 'duplicate';

function titleOf(node: string, before: unknown, after: unknown, changes: number): string {
  if (after === null) return before === null ? `${node} is down` : `${node} is down and has lost its memory`;
  if (before === null) return `${node}’s current state`;
  return changes === 0 ? `${node}’s state didn’t change` : `${node}’s state before and after`;
}

/** The node whose state an event concerns. Clients and links have no state. */
function statefulNodeOf(event: TraceEvent, { nodes }: Trace): string | undefined {
  if (!('node' in event) || event.kind === 'cut' || event.kind === 'heal') return undefined;
  return nodes.includes(event.node) ? event.node : undefined;
}

const maxShownChanges = 40;

function Changes({ changes, unchanged }: { changes: readonly ValueChange[]; unchanged: number }) {
  return (
    <>
      <ul className={`clean-list ${styles.changes}`}>
        {changes.slice(0, maxShownChanges).map((change) => (
          <li key={formatPath(change.path)}>
            <span className={styles.path}>{formatPath(change.path)}</span>{' '}
            {'before' in change && <del>{truncateWithEllipsis(formatOnOneLine(change.before), 90)}</del>}
            {'before' in change && 'after' in change ? ' → ' : ' '}
            {'after' in change && <ins>{truncateWithEllipsis(formatOnOneLine(change.after), 240)}</ins>}
            {!('before' in change) && ' (new)'}
            {!('after' in change) && ' (removed)'}
          </li>
        ))}
      </ul>
      {changes.length > maxShownChanges && (
        <p className={styles.aside}>
          And {changes.length === maxDiffChanges && 'at least '}
          {changes.length - maxShownChanges} more changes.
        </p>
      )}
      {unchanged > 0 && (
        <p className={styles.aside}>
          {unchanged === 1 ? 'One other field is unchanged.' : `${unchanged} other fields are unchanged.`}
        </p>
      )}
    </>
  );
}

function FullState({ name, state }: { name: string; state: unknown }) {
  return (
    <details>
      <summary>{name}</summary>
      <pre>{prettyPrintLines(state).join('\n')}</pre>
    </details>
  );
}

function MessageDetails({ flight, label }: { readonly flight: MessageFlight; readonly label: string }) {
  const { id, from, to, message, request, sentAt, copy, end } = flight;
  const reasons = {
    loss: 'dropped at random or by the scenario',
    cut: 'the link is cut',
    down: `${to} is down`,
  };
  const lost = end?.lost == null ? '' : `, lost: ${reasons[end.lost]}`;
  return (
    <>
      <p className={styles.title}>
        {from} to {to}: {label}
      </p>
      <FieldList
        fields={[
          ['sent at', `${sentAt} ms`],
          ['ends at', end === null ? 'after the end of this run' : `${end.at} ms${lost}`],
          ['message', `#${id}${copy ? ', duplicated by the network' : ''}`],
          ...(request > 0 ? [['request', String(request)] as const] : []),
          ...fieldsOf(message),
        ]}
      />
    </>
  );
}

const fieldsOf = (message: unknown): readonly (readonly [string, string])[] =>
  typeof message === 'object' && message !== null
    ? Object.entries(message).map(([key, value]) => [key, formatValueCompactly(value, 240)] as const)
    : [['says', formatValueCompactly(message, 240)]];

function NodeDetails({ node }: { readonly node: NodeFrame }) {
  const { name, server, state, timers, status } = node;
  return (
    <>
      <p className={styles.title}>
        {name}: {formatRole(node)}
        {status === 'down' && server && '. Its state before the crash:'}
      </p>
      {server ? (
        <>
          <FieldList
            fields={[
              ['currentTerm', String(server.currentTerm)],
              ['votedFor', server.votedFor ?? 'nobody'],
              ...roleFields(server),
              ['commitIndex', String(server.commitIndex)],
              ['lastApplied', String(server.lastApplied)],
              ...(server.members ? [['members', server.members.join(' ')] as const] : []),
              ...timers.map(
                ({ name, setAt, due }) => [`${name} timer`, `set at ${setAt} ms, due at ${due} ms`] as const,
              ),
              ...(server.machine === undefined
                ? []
                : [['machine', formatValueCompactly(server.machine, 240)] as const]),
            ]}
          />
          <Log server={server} />
        </>
      ) : (
        <FieldList fields={fieldsOf(state)} />
      )}
    </>
  );
}

function roleFields({ role, leader, votes, nextIndex, matchIndex }: RaftServerState) {
  const fields: (readonly [string, string])[] = [];
  if (role === 'follower') fields.push(['leader', leader ?? 'unknown']);
  if (votes.length > 0) fields.push(['votes', votes.join(' ')]);
  const each = (record: Readonly<Record<string, number>>) =>
    Object.entries(record)
      .map(([name, index]) => `${name} ${index}`)
      .join(', ');
  if (nextIndex) fields.push(['nextIndex', each(nextIndex)]);
  if (matchIndex) fields.push(['matchIndex', each(matchIndex)]);
  return fields;
}

function FieldList({ fields }: { readonly fields: readonly (readonly [string, ReactNode])[] }) {
  return (
    <dl className={styles.facts}>
      {fields.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** The newest log entries, newest first. */
function Log({ server: { log, commitIndex, lastApplied } }: { readonly server: RaftServerState }) {
  const { base, entries } = log;
  const from = Math.max(0, entries.length - shown);
  const how = (index: number) =>
    index <= lastApplied ? 'applied' : index <= commitIndex ? 'committed' : 'not committed';
  return (
    <>
      <ol className={styles.entries} aria-label="Log, newest entry first">
        {entries
          .slice(from)
          .map((entry, at) => ({ entry, index: base.index + from + at + 1 }))
          .reverse()
          .map(({ entry, index }) => (
            <li key={index}>
              <b>{index}</b> term {entry.term}: {formatEntry(entry)} <i>{how(index)}</i>
            </li>
          ))}
      </ol>
      {from > 0 && <p className={styles.aside}>And {from} earlier entries.</p>}
      {base.index > 0 && (
        <p className={styles.aside}>
          All entries up to {base.index}, of term {base.term}, are in a snapshot.
        </p>
      )}
    </>
  );
}

const shown = 40;
