import type { DependencySources } from '../../src/grading/verdict/dependencies.ts';
import type { ReferenceFallback } from '../../src/grading/verdict/verdict.ts';

/** An exercise that lends: its answer imports a price, which imports a rate. */
export const lending = 'fixture/bill';

const rate = 'export const rate = (net: number): number => net / 10;\n';
const price = `import { rate } from '#exercise/fixture/rate';

export const price = (net: number): number => net + rate(net);
`;
const own = { 'fixture/price': price, 'fixture/rate': rate };
const priceThat = (why: string): readonly ReferenceFallback[] => [{ part: 'fixture/price', why }];

interface LendingCase {
  readonly name: string;
  readonly parts: DependencySources;
  /** The bill is solved with them, and these are not the learner's. */
  readonly lent: readonly ReferenceFallback[];
}

/** What the learner's parts can be like. The page and the command line must judge them alike. */
export const lendingCases: readonly LendingCase[] = [
  { name: 'parts that solve their exercises', parts: own, lent: [] },
  {
    name: 'missing parts',
    parts: {},
    lent: [...priceThat('is not finished'), { part: 'fixture/rate', why: 'is not finished' }],
  },
  {
    name: 'a part that fails a test',
    parts: { ...own, 'fixture/price': price.replace('net +', '1 + net +') },
    lent: priceThat('fails 2 of its 2 tests'),
  },
  {
    name: 'a part that does not compile',
    parts: { ...own, 'fixture/price': price.replace('net +', 'net + +;') },
    lent: priceThat('does not compile (line 3)'),
  },
  {
    name: 'a part with a type error that no test notices',
    parts: { ...own, 'fixture/price': `${price}export const tax: string = rate(100);\n` },
    lent: priceThat('has a type error (line 4)'),
  },
  {
    name: 'a part that never ends',
    parts: { ...own, 'fixture/price': price.replace('net + rate(net)', '{ for (;;) {} }') },
    lent: priceThat('has an infinite loop (line 3)'),
  },
  {
    name: 'a part that throws',
    parts: { ...own, 'fixture/price': `${price}throw new Error('no');\n` },
    lent: priceThat('throws while loading (line 4)'),
  },
  {
    name: 'a wrong part of a right part',
    parts: {
      'fixture/price': price.replace('rate(net)', 'net / 10'),
      'fixture/rate': rate.replace('10', '9'),
    },
    lent: [{ part: 'fixture/rate', why: 'fails 1 of its 1 tests' }],
  },
];
