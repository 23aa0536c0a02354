import { closestMatch } from '../../lib/text/did-you-mean.ts';
import { parseCents } from './domain/money.ts';
import { countries, type Country, type ShopRequest } from './protocol.ts';

/** How a scenario writes a kind of request. */
interface SyntaxRule {
  readonly pattern: RegExp;
  readonly example: string;
  readonly parse: (...groups: (string | undefined)[]) => ShopRequest;
}

const name = '([a-z]\\w*)';
const city = '([A-Z][\\w -]*?)';
const number = '([1-9]\\d{0,8})';

const rules: readonly SyntaxRule[] = [
  rule(`create ${name} in ${city}, ([A-Z]{2})`, 'create ana in Berlin, DE', (user, address, country) => ({
    kind: 'create-user',
    user: user!,
    address: address!,
    country: readCountry(country!),
  })),
  rule(`move ${name} to ${city}`, 'move ana to Bonn', (user, address) => ({
    kind: 'move-user',
    user: user!,
    address: address!,
  })),
  rule(
    `order ${number}: ([\\w -]+?) for (\\d{1,7}\\.\\d\\d) by ${name}`,
    'order 7: lamp for 100.00 by ana',
    (order, item, price, user) => ({
      kind: 'place-order',
      order: Number(order),
      item: item!,
      cents: readPrice(price!),
      user: user!,
    }),
  ),
  rule(`pay ${number}`, 'pay 7', (order) => ({ kind: 'pay-order', order: Number(order) })),
  // With `from position 3`, the result includes at least the changes up to that position.
  rule(`list users(?: from position ${number})?`, 'list users', (position) =>
    position === undefined ? { kind: 'list-users' } : { kind: 'list-users', minPosition: Number(position) },
  ),
];

function rule(pattern: string, example: string, parse: SyntaxRule['parse']): SyntaxRule {
  return { pattern: new RegExp(`^${pattern.replaceAll(' ', '\\s+')}$`), example, parse };
}

function readCountry(source: string): Country {
  if (countries.includes(source as Country)) return source as Country;
  throw new Error(`The shop does not deliver to ${source}, only to ${countries.join(' and ')}.`);
}

function readPrice(source: string): number {
  const cents = parseCents(source);
  if (cents > 0) return cents;
  throw new Error(`An order must cost more than ${source}. Write: ${exampleOf('order')}`);
}

/**
 * Parses a request as a scenario writes it.
 *
 * @throws Error with a message that says what's wrong, and what to write
 */
export function parseShopRequest(source: string): ShopRequest {
  const text = source.trim();
  for (const { pattern, parse } of rules) {
    const match = pattern.exec(text);
    if (match) return parse(...match.slice(1));
  }
  throw new Error(syntaxErrorFor(text));
}

const firstWord = ({ example }: SyntaxRule): string => example.split(' ')[0]!;
const exampleOf = (keyword: string): string =>
  rules
    .filter((each) => firstWord(each) === keyword)
    .map(({ example }) => example)
    .join(', or: ');

function syntaxErrorFor(text: string): string {
  const [word = ''] = text.split(/\s+/);
  const keywords = [...new Set(rules.map(firstWord))];
  const closest = keywords.includes(word) ? word : closestMatch(word, keywords);
  if (closest === undefined) return `“${text}” is not a request. Requests begin with ${keywords.join(', ')}.`;
  const problem =
    closest === word ? `“${text}” is not a valid ${word} request.` : `“${word}” is not a request.`;
  return `${problem} Write: ${exampleOf(closest)}`;
}
