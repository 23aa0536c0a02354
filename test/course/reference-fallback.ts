import type { DependencySources } from '../../src/grading/verdict/exercise-dependencies.ts';
import type { ReferenceFallback } from '../../src/grading/verdict/verdict.ts';

/**
 * A fixture exercise that falls back to reference solutions for unsolved dependencies. It imports `price`,
 * which imports `rate`.
 */
export const fallbackExercise = 'fixture/bill';

const rate = 'export const rate = (net: number): number => net / 10;\n';
const price = `import { rate } from '#exercise/fixture/rate';

export const price = (net: number): number => net + rate(net);
`;
const solvedDependencies = { 'fixture/price': price, 'fixture/rate': rate };
const priceFallback = (why: string): readonly ReferenceFallback[] => [
  { exercise: 'fixture/price', reason: why },
];

interface FallbackCase {
  readonly name: string;
  readonly dependencies: DependencySources;
  /** The dependencies that the grader is expected to replace with their reference solutions. */
  readonly fallbacks: readonly ReferenceFallback[];
}

/**
 * Possible states of the learner's dependencies. The browser and the command line must grade them the same
 * way.
 */
export const fallbackCases: readonly FallbackCase[] = [
  { name: 'solved dependencies', dependencies: solvedDependencies, fallbacks: [] },
  {
    name: 'missing dependencies',
    dependencies: {},
    fallbacks: [...priceFallback('is not finished'), { exercise: 'fixture/rate', reason: 'is not finished' }],
  },
  {
    name: 'a dependency that fails a test',
    dependencies: { ...solvedDependencies, 'fixture/price': price.replace('net +', '1 + net +') },
    fallbacks: priceFallback('passes 0 of its 2 tests'),
  },
  {
    name: 'a dependency that does not compile',
    dependencies: { ...solvedDependencies, 'fixture/price': price.replace('net +', 'net + +;') },
    fallbacks: priceFallback('does not compile (line 3)'),
  },
  {
    name: 'a dependency with a type error that no test notices',
    dependencies: {
      ...solvedDependencies,
      'fixture/price': `${price}export const tax: string = rate(100);\n`,
    },
    fallbacks: [],
  },
  {
    name: 'a dependency that never ends',
    dependencies: {
      ...solvedDependencies,
      'fixture/price': price.replace('net + rate(net)', '{ for (;;) {} }'),
    },
    fallbacks: priceFallback('has an infinite loop (line 3)'),
  },
  {
    name: 'a dependency that throws',
    dependencies: { ...solvedDependencies, 'fixture/price': `${price}throw new Error('no');\n` },
    fallbacks: priceFallback('throws while loading (line 4)'),
  },
  {
    name: 'a wrong dependency of a correct dependency',
    dependencies: {
      'fixture/price': price.replace('rate(net)', 'net / 10'),
      'fixture/rate': rate.replace('10', '9'),
    },
    fallbacks: [{ exercise: 'fixture/rate', reason: 'passes 0 of its 1 tests' }],
  },
];
