export interface PathDifference {
  /** Such as `auction.bids[2].price`. */
  readonly path: string;
  readonly one: string;
  readonly other: string;
}

/** The first difference between two plain values, including the order of lists; undefined if they are equal. */
export function firstDifference(one: unknown, other: unknown, path = ''): PathDifference | undefined {
  if (Object.is(one, other)) return undefined;
  if (!isObject(one) || !isObject(other) || Array.isArray(one) !== Array.isArray(other))
    return { path: path === '' ? 'the whole' : path, one: formatValue(one), other: formatValue(other) };
  for (const key of new Set([...Object.keys(one), ...Object.keys(other)])) {
    const at = Array.isArray(one) ? `${path}[${key}]` : path === '' ? key : `${path}.${key}`;
    const found = firstDifference(one[key], other[key], at);
    if (found) return found;
  }
  return undefined;
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

const formatValue = (value: unknown): string => {
  const text = value === undefined ? 'missing' : JSON.stringify(value);
  return text.length > 80 ? `${text.slice(0, 80)}…` : text;
};
