/** Data as words, for a sentence that people read: `entry: client Ana, command (deposit: cents 5), sequence 1`. */
export function inProse(data: unknown, longest = 160): string {
  const words = say(data);
  return words.length <= longest ? words : `${words.slice(0, longest - 1)}…`;
}

function say(data: unknown): string {
  if (typeof data === 'string') return sayText(data);
  if (Array.isArray(data)) return data.map(sayPart).join(' and ') || 'none';
  if (typeof data !== 'object' || data === null) return String(data ?? 'nothing');
  const { kind, type = kind, data: inner, ...rest } = data as Readonly<Record<string, unknown>>;
  const name = typeof type === 'string' ? type : undefined;
  const about = { ...(inner as object | undefined), ...rest };
  const fields = Object.entries(about).map(([field, part]) => sayField(field, part, field === name));
  return [name, fields.join(', ')].filter(Boolean).join(': ') || 'nothing';
}

/** Snapshots are stored as text, which is mostly JSON. */
function sayText(text: string): string {
  if (!/^[{[]/.test(text)) return text;
  try {
    return say(JSON.parse(text));
  } catch {
    return text;
  }
}

function sayField(field: string, part: unknown, isNamed: boolean): string {
  if (isNamed && typeof part === 'object') return say(part);
  const name = field
    .replace(/[a-z](?=[A-Z])/g, '$& ')
    .replace(/ [A-Z](?=[a-z])/g, (start) => start.toLowerCase());
  if (typeof part === 'boolean') return `${part ? '' : 'not '}${name.replace(/^is /, '')}`;
  const isEmpty =
    part === null || part === '' || (typeof part === 'object' && Object.keys(part).length === 0);
  return isEmpty ? `no ${name}` : `${name} ${sayPart(part)}`;
}

/** Brackets keep the fields of a part together. */
const sayPart = (part: unknown): string =>
  typeof part === 'object' && part !== null && !Array.isArray(part) ? `(${say(part)})` : say(part);
