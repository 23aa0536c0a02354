import { useLayoutEffect, useRef } from 'react';
import { printRequest } from '../../systems/shop/request-syntax.ts';
import type { ShopClientRequest } from '../../features/shop-comparison/client-requests.ts';
import { scrollIntoPanel } from '../figures/inspector/EventList.tsx';
import styles from './RequestList.module.css';

/** The clients' requests up to the selected moment, each with its response and latency. */
export function RequestList({ requests }: { readonly requests: readonly ShopClientRequest[] }) {
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => scrollIntoPanel(list.current?.lastElementChild ?? null), [requests.length]);
  if (requests.length === 0) return <p className={styles.nothing}>There are no requests yet.</p>;
  return (
    <ol ref={list} className={`clean-list ${styles.asked}`}>
      {requests.map(({ client, request, to, at, attempts, response }) => (
        <li key={`${client} ${at} ${printRequest(request)}`}>
          <span className={styles.time}>{at} ms</span>
          <span>
            <b>{client}</b> to {to}: {printRequest(request)}
            {attempts > 1 && <span className={styles.aside}> sent {attempts} times</span>}
            <ResponseSummary response={response} at={at} />
          </span>
        </li>
      ))}
    </ol>
  );
}

function ResponseSummary({ response, at }: Pick<ShopClientRequest, 'response' | 'at'>) {
  if (response === null) return <span className={styles.heard}>no response yet</span>;
  const { reply } = response;
  const after = `after ${response.at - at} ms`;
  if (reply.kind === 'done') return <span className={styles.heard}>succeeded {after}</span>;
  if (reply.kind === 'rejected')
    return (
      <span className={styles.heard} data-rejected>
        rejected {after}: {reply.reason}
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
