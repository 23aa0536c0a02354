import { useLayoutEffect, useRef } from 'react';
import { printRequest } from '../../systems/shop/request-syntax.ts';
import type { Asked } from '../../features/shop-comparison/client-requests.ts';
import { keepInSight } from '../figures/inspector/EventList.tsx';
import styles from './AskedList.module.css';

/** The requests of the clients up to the selected moment, each with its answer and the time of the answer. */
export function AskedList({ asked }: { readonly asked: readonly Asked[] }) {
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => keepInSight(list.current?.lastElementChild ?? null), [asked.length]);
  if (asked.length === 0) return <p className={styles.nothing}>There are no requests yet.</p>;
  return (
    <ol ref={list} className={styles.asked}>
      {asked.map(({ client, request, to, at, times, heard }) => (
        <li key={`${client} ${at} ${printRequest(request)}`}>
          <span className={styles.time}>{at} ms</span>
          <span>
            <b>{client}</b> to {to}: {printRequest(request)}
            {times > 1 && <span className={styles.aside}> sent {times} times</span>}
            <Heard heard={heard} at={at} />
          </span>
        </li>
      ))}
    </ol>
  );
}

function Heard({ heard, at }: Pick<Asked, 'heard' | 'at'>) {
  if (heard === null) return <span className={styles.heard}>no response yet</span>;
  const { reply } = heard;
  const after = `after ${heard.at - at} ms`;
  if (reply.kind === 'done') return <span className={styles.heard}>succeeded {after}</span>;
  if (reply.kind === 'refused')
    return (
      <span className={styles.heard} data-refused>
        rejected {after}: {reply.sentence}
      </span>
    );
  return (
    <span className={styles.heard}>
      returned {after}: {reply.lines.length === 0 ? 'an empty list' : null}
      {reply.lines.map((line) => (
        <code key={line}>{line}</code>
      ))}
    </span>
  );
}
