import { capitalize } from '../../lib/text/capitalize.ts';
import type { NodeId, Trace } from '../../sim/index.ts';
import type { SequenceOptions } from './types.ts';
import type { SystemDescription } from '../../sim/trace/description.ts';

export interface Columns {
  readonly names: readonly string[];
  readonly columnOf: ReadonlyMap<NodeId, number>;
  /** The name of a node or client in captions, whether or not it has a column. */
  readonly nameOf: (node: NodeId) => string;
}

/** More columns than this don't fit on a phone, so the clients then share one. */
const maxColumns = 6;

export function columnsOf(
  { nodes, clients }: Trace,
  description: SystemDescription,
  { columns, hidden = [] }: SequenceOptions,
): Columns {
  const declared = new Map(Object.entries({ ...description.names, ...columns }));
  const nameOf = (node: NodeId) => declared.get(node) ?? displayName(node);
  const shown = [...(description.hidesClients ? [] : clients), ...nodes].filter(
    (node) => !hidden.includes(node),
  );
  const sharesColumn = shown.length > maxColumns && shown.filter((node) => clients.includes(node)).length > 1;
  const headers = new Map(
    columns
      ? Object.entries(columns)
      : shown.map((node) => [
          node,
          sharesColumn && clients.includes(node) ? 'Clients' : capitalize(nameOf(node).replace(/^the /, '')),
        ]),
  );
  const names = [...new Set(headers.values())];
  return {
    names,
    columnOf: new Map([...headers].map(([node, name]) => [node, names.indexOf(name)])),
    nameOf,
  };
}

/** The name that the lessons use for an ID: `n1`, `Member 0`, `Broker 1`, `Replica 1`, `Ana`. */
export const displayName = (node: NodeId): string =>
  capitalize(
    node
      .replace(/^m(\d+)$/, 'member $1')
      .replace(/^b(\d+)$/, 'broker $1')
      .replace(/^r(\d+)$/, 'replica $1')
      .replace(/^atm\b/, 'ATM')
      .replaceAll('-', ' '),
  );

/** Replaces the numbered IDs in a text, such as a checker's sentence, with their names. */
export const withDisplayNames = (text: string): string =>
  text.replace(/\b(?:[mbr]|replica-|atm-)\d\b/g, displayName);
