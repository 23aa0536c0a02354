/** Which file of src may import which. `npx depcruise src` checks it, and so does `npm run check`. Types count, too. */

/**
 * The layers, from the top. A folder may import from its own layer and from those below it. A subfolder that is
 * listed separately has its own layer.
 */
const floors = [
  ['pages', 'theme', 'plugins', 'types.d.ts'],
  ['components/home', 'components/labs', 'components/team'],
  ['components/workbench'],
  ['components/lessons'],
  ['components/workbook'],
  ['components/figures'],
  ['components/editor'],
  ['components/ui', 'offline'],
  ['workbook/review'],
  ['workbook'],
  ['demos', 'diagrams'],
  ['figures'],
  ['labs'],
  ['grading'],
  ['grading/language'],
  ['grading/verdict'],
  ['grading/program'],
  ['puzzles', 'scenes'],
  ['systems'],
  ['systems/bank'],
  ['systems/shop'],
  ['systems/aeron', 'systems/events', 'systems/raft'],
  ['systems/ordering'],
  ['systems/voting'],
  ['sim'],
];
const models = ['systems', 'puzzles', 'scenes'];

const within = (folders) => `^src/(${folders.join('|')})(/|$)`;
const server = '^src/systems/raft/[^/]+$';
const react = '(^|/)(react|react-dom|@docusaurus|@theme)(/|$)';

export default {
  forbidden: [
    ...[
      { from: { pathNot: server }, to: { circular: true } },
      // The rules, options and turn of a Raft server describe each other, as in the paper. So their types may form a circle.
      { from: { path: server }, to: { circular: true, viaOnly: { dependencyTypesNot: ['type-only'] } } },
    ].map((circle) => ({
      name: 'circle',
      comment:
        'These files need each other. Move what both use into its own file, or return a value instead of calling back.',
      severity: 'error',
      ...circle,
    })),
    ...floors.slice(1).map((floor, nth) => ({
      name: 'upwards',
      comment:
        'This import points to a higher layer. Let the caller pass in what is needed, or move it down to where it is used.',
      severity: 'error',
      from: { path: within(floor) },
      to: { path: within(floors.slice(0, nth + 1).flat()), pathNot: within(floors.slice(nth + 1).flat()) },
    })),
    {
      name: 'no-floor',
      comment: 'This folder of src is in no layer yet. Add it to .dependency-cruiser.js.',
      severity: 'error',
      from: { path: '^src/', pathNot: within(floors.flat()) },
      to: {},
    },
    {
      name: 'model-in-grader',
      comment:
        'The runtime must not import a model. Enter the module in src/grading/compiler/course-modules.ts: a program that imports it will get it.',
      severity: 'error',
      from: { path: within(['grading']) },
      to: { path: within(models) },
    },
    {
      name: 'react-below',
      comment: 'Only the components may import React. Move what needs it to src/components.',
      severity: 'error',
      from: { path: within(['workbook', 'demos', 'diagrams', 'figures', 'grading']) },
      to: { path: react },
    },
    {
      name: 'undeclared',
      comment:
        'package.json does not declare this package. npm finds it all the same, because another package needs it; pnpm does not. Declare it.',
      severity: 'error',
      // The labs have their own package.json, and also use these packages.
      from: { pathNot: within(['labs']) },
      to: { dependencyTypes: ['npm-no-pkg', 'npm-unknown'] },
    },
    {
      name: 'impure',
      comment:
        'The simulated world, its machines and the pictures of runs may import only each other, and the solutions, systems and orders of exercises: no host, and no package but one that compares texts. Let the caller pass in what is needed.',
      severity: 'error',
      from: { path: within(['sim', ...models, 'figures', 'demos', 'diagrams']) },
      to: {
        pathNot: [
          '^src/(?!grading/(terminal|sandbox)/)',
          '^test/exercises/.+/(solution|system|orders)\\.ts$',
          '/diff/',
        ],
      },
    },
  ],
  options: {
    tsPreCompilationDeps: true,
    exclude: { path: '\\.test\\.tsx?$' },
    doNotFollow: { path: 'node_modules' },
  },
};
