import type { SummaryCell, NodeSummary } from '../../sim/trace/node-summary.ts';

type Fields = Readonly<Record<string, unknown>>;

const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Summarizes a shop service for a diagram: its rows, what it has sent, and the events in its store. The five
 * architectures keep these in different places in their state, under the same names. Returns undefined for
 * the states of other systems.
 */
export function summarizeShopNode(state: object): NodeSummary | undefined {
  if (Array.isArray(state)) return undefined;
  const fields = state as Fields;
  if (isFields(fields['queues'])) return { rows: [], knows: state };
  if (!('waiting' in fields && 'state' in fields) && !isStore(fields['events'])) return undefined;
  const found = [...cellsIn(fields)];
  const tasks = JSON.stringify(fields).includes('"tasks":[{');
  return {
    rows: found.length > 0 ? [{ cells: found }] : [],
    ...(tasks && { says: 'must query' }),
    knows: state,
  };
}

const isStore = (events: unknown): boolean =>
  Array.isArray(events) && events.every((each) => isFields(each) && 'stream' in each);

function* cellsIn(fields: Fields): Generator<SummaryCell> {
  for (const [name, value] of Object.entries(fields)) {
    if (name === 'rows' || name === 'view')
      for (const [key, row] of Object.entries(value as object)) yield* rowCell(key, row as Fields);
    else if (name === 'sent' || name === 'parcels')
      for (const sent of value as Fields[]) yield sentCell(sent);
    else if (name === 'events' && isStore(value))
      for (const { event } of value as { event: Fields }[]) yield eventCell(event);
    else if (isFields(value)) yield* cellsIn(value);
  }
}

function* rowCell(key: string, { status, address, total, tax }: Fields): Generator<SummaryCell> {
  if (status !== undefined) yield { words: `order ${key}: ${String(status)}` };
  else if (address !== undefined) yield { words: `${key}: ${String(address)}` };
  else if (total !== undefined) yield { words: `${key}: ${(Number(total) + Number(tax)) / 100}` };
}

const sentCell = ({ address, total, tax }: Fields): SummaryCell =>
  address === undefined
    ? { words: `invoice ${(Number(total) + Number(tax)) / 100}` }
    : { words: `parcel to ${String(address)}` };

const eventCell = ({ type }: Fields): SummaryCell => ({ words: String(type) });
