import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import type { AppendEntries } from '../../systems/raft/types.ts';
import type { MessageFlight } from '../cluster-state.ts';
import { messageLabel } from '../message-labels.ts';
import { abbreviateMessage, summarizeMessage } from '../message-summary.ts';
import { entryLabel } from '../raft-reasons.ts';

/** The standard text on a message's arrow. */
export function arrowLabel(flight: MessageFlight): string {
  const { words, type } = messageLabel(flight);
  const { kind, term, entries } = summarizeMessage(flight.message, flight.role);
  if (kind === 'append' && Array.isArray((flight.message as AppendEntries<unknown>).entries)) {
    const sent = (flight.message as AppendEntries<unknown>).entries;
    return `append ${entries > 2 ? `${entries} entries` : sent.map((entry) => entryLabel(entry ?? {})).join(', ')}`;
  }
  if (type === 'voteGranted' || type === 'voteDenied')
    return `${(flight.message as { kind: string }).kind === 'PreVoteReply' ? 'pre-vote' : 'vote'} ${words}`;
  if (flight.role === 'request' && words.endsWith('?')) return `get ${words.slice(0, -1)}`;
  const { server, entry } = (flight.message ?? {}) as { server?: unknown; entry?: { sequence?: unknown } };
  if (typeof entry?.sequence === 'number') return words.replace(' ', ` #${entry.sequence}: `);
  if (flight.role === 'request' && typeof server === 'string') return `${words.split('-')[0]} ${server}`;
  if (flight.role === 'reply' && /^-?\d+$/.test(words)) return `result ${words}`;
  // Without a kind or a known field, the short label is only the names of the fields.
  const isBare = typeof flight.message === 'object' && words === Object.keys(flight.message ?? {}).join(' ');
  if (isBare && words.includes(' ')) return formatValueCompactly(flight.message, 36);
  // An arrow has more room than a cell.
  if (words.endsWith('…')) return abbreviateMessage(flight.message, 36);
  const showsTerm = kind === 'vote' || kind === 'heartbeat' || kind === 'refused';
  return showsTerm && term !== null ? `${words}, term ${term}` : words;
}

/** Whether a message answers another one, and so is drawn dashed. */
export function isReply(flight: MessageFlight): boolean {
  const { tone } = messageLabel(flight);
  const kind = (flight.message as { readonly kind?: unknown } | null)?.kind;
  const isNamedReply =
    typeof kind === 'string' &&
    /(reply|response|answer|ack|acknowledge|fetched|produced|published)$/i.test(kind);
  return flight.role === 'reply' || tone === 'yes' || tone === 'no' || isNamedReply;
}
