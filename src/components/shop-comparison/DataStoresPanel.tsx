import { useLayoutEffect, useRef, type ReactNode } from 'react';
import type { StoreKind } from '../../systems/shop/architecture.ts';
import type { NodeId } from '../../sim/index.ts';
import type {
  NodeStoresSnapshot,
  StoreRowSnapshot,
  StoreSnapshot,
} from '../../features/shop-comparison/store-history.ts';
import { VisuallyHidden } from '../ui/VisuallyHidden.tsx';
import { scrollIntoPanel } from '../figures/inspector/EventList.tsx';
import styles from './DataStoresPanel.module.css';

interface DataStoresPanelProps {
  readonly nodes: readonly NodeStoresSnapshot[];
  /** The node of the selected event. */
  readonly selectedNode: NodeId | undefined;
  /** `At 120 ms`. */
  readonly timeLabel: string;
}

/** The stores of each node at the selected moment. */
export function DataStoresPanel({ nodes, selectedNode, timeLabel }: DataStoresPanelProps) {
  const all = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const changed = all.current?.querySelector('[data-mark]');
    scrollIntoPanel(changed ?? all.current?.querySelector('[data-here]') ?? null);
  }, [nodes]);
  const kinds = new Set(nodes.flatMap(({ stores }) => stores.map(({ kind }) => kind)));
  return (
    <div ref={all} className={styles.stores} role="group" aria-label={`What is stored. ${timeLabel}`}>
      <div className={styles.nodes}>
        {nodes.map((node) => (
          <Node key={node.node} {...node} isHere={node.node === selectedNode} />
        ))}
      </div>
      <ul className={styles.legend} aria-label="Kinds of stores">
        {[...kinds].map((kind) => (
          <li key={kind}>
            <KindIcon kind={kind} /> <b>{kind}</b> {kindDescriptions[kind]}
          </li>
        ))}
      </ul>
    </div>
  );
}

function Node({ node, isUp, stores, isHere }: NodeStoresSnapshot & { readonly isHere: boolean }) {
  return (
    <section
      className={`ls-server ${styles.node}`}
      aria-label={node}
      data-here={isHere || undefined}
      data-status={isUp ? undefined : 'down'}
    >
      <p className={styles.name}>
        {node} {!isUp && '(down)'}
      </p>
      {stores.length === 0 && <p className={styles.nothing}>stores nothing</p>}
      {stores.map((store) => (
        <Store key={store.name} {...store} />
      ))}
    </section>
  );
}

function Store({ name, kind, rows, checkpoint }: StoreSnapshot) {
  return (
    <div className={styles.store} data-kind={kind}>
      <p className={styles.head}>
        <KindIcon kind={kind} /> {name} <span>{storeSubtitle(name, kind, checkpoint)}</span>
      </p>
      {rows.length === 0 ? (
        checkpoint === undefined && <p className={styles.nothing}>empty</p>
      ) : (
        <ol className="clean-list">
          {rows.map((row, index) => (
            // Rows have no ids, and a log may contain the same row twice.
            <Row key={`${row.text} ${row.mark === 'removed' ? 'removed' : ''} ${index}`} {...row} />
          ))}
        </ol>
      )}
    </div>
  );
}

const storeSubtitle = (name: string, kind: StoreKind, checkpoint: number | undefined): string =>
  [
    ...(name.includes(kind) ? [] : [kind]),
    ...(checkpoint === undefined ? [] : [`read up to ${checkpoint}`]),
  ].join(', ');

function Row({ text, at, mark, before }: StoreRowSnapshot) {
  return (
    <li data-mark={mark ?? undefined} data-rejected={/\brejected\b/.test(text) || undefined}>
      <span className={styles.time}>
        {at}
        <VisuallyHidden> ms{mark && `, ${mark} now`}: </VisuallyHidden>
      </span>
      <span className={styles.text}>
        {before !== undefined && (
          <>
            <del>{before}</del>{' '}
          </>
        )}
        {mark === 'removed' ? <del>{text}</del> : mark === null ? text : <ins>{text}</ins>}
      </span>
    </li>
  );
}

/** Explains how reliable the rows of a store are. */
const kindDescriptions: Readonly<Record<StoreKind, string>> = {
  table: 'source of truth: rows, updated in place',
  events: 'source of truth: an append-only event log',
  commands: 'source of truth: an append-only command log',
  copy: 'a local copy of another service’s data, which can be stale',
  view: 'a read model, derived from the source of truth',
  queue: 'messages waiting for delivery or a response',
};

/** A source of truth has a solid frame, a store that is derived from one has a dashed frame, and a queue has none. */
const icons: Readonly<Record<StoreKind, ReactNode>> = {
  table: <path d="M1.5 2.5h13v11h-13zM1.5 6.2h13M1.5 9.8h13M6 2.5v11" />,
  events: <path d="M1.5 2h13v3h-13zM1.5 6.5h13v3h-13zM1.5 11h13v3h-13z" />,
  commands: <path d="M1.5 2.5h13v11h-13zM4 5.5l2.6 2.5L4 10.5M8.5 10.8h3.6" />,
  copy: <path d="M4.5 1.5h10v10h-10zM1.5 4.5v10h10" strokeDasharray="2 1.4" />,
  view: (
    <path
      d="M1.5 8c3.4-5.6 9.6-5.6 13 0-3.4 5.6-9.6 5.6-13 0zM8 6.2a1.8 1.8 0 1 0 .01 0"
      strokeDasharray="2 1.2"
    />
  ),
  queue: <path d="M1.5 5.5h3.4v5H1.5zM6.3 5.5h3.4v5H6.3zM11.5 5l3 3-3 3" />,
};

const KindIcon = ({ kind }: { readonly kind: StoreKind }) => (
  <svg className={styles.sign} width={16} height={16} viewBox="0 0 16 16" aria-hidden>
    {icons[kind]}
  </svg>
);
