/** Chooses the cards of `/review/` anew, and says why each of the others was left out: `npm run maintain -- cards --help`. */
import { writeFileSync } from 'node:fs';
import {
  blindRules,
  shareLongest,
  shareMostLikeCode,
  shareRight,
} from '../src/features/review/guessing-baselines.ts';
import { choose } from '../src/features/review/choose.ts';
import chosen from '../src/features/review/chosen.json' with { type: 'json' };
import { readCandidates, readWrongAnswers } from '../src/features/review/read-cards.ts';
import { readArguments } from '../src/lib/node/arguments.ts';
import { root } from '../src/lib/node/repo-root.ts';
import { printLine } from '../src/lib/node/terminal.ts';
import { isBrokenByRun } from '../test/course/broken-by-run.ts';
import { commandLine } from './command-line.ts';

const count = 330;
const usage = {
  usage: [
    ['npm run maintain -- cards', 'replaces cards that are obsolete or no longer valid, and keeps the rest'],
  ],
  options: { why: { type: 'boolean', about: 'explains why each other change was excluded' } },
} as const;
const { why } = commandLine(usage, () => readArguments(usage)).values;

const { cards, leftOut } = readCandidates(root);
const next = choose(cards, count, chosen);
writeFileSync(
  `${root}/src/features/review/chosen.json`,
  `${JSON.stringify(
    next.map(({ id }) => id),
    null,
    2,
  )}\n`,
);
/** For the other mistakes, a page would search in vain. */
const broken: string[] = [];
for (const answer of Object.entries(
  readWrongAnswers(
    root,
    next.map(({ id }) => id),
  ),
))
  if (await isBrokenByRun(answer)) broken.push(answer[0]);
writeFileSync(`${root}/src/features/review/broken-by-run.json`, `${JSON.stringify(broken, null, 2)}\n`);

const known = new Set<string>(chosen);
const isNew = next.filter(({ id }) => !known.has(id)).length;
printLine(
  `${next.length} cards, ${next.filter(({ breaks }) => breaks).length} of them with a bug. ${isNew} are new.`,
);

const inPercent = (share: number) => `${Math.round(share * 100)} %`;
for (const rule of blindRules)
  printLine(`The heuristic “${rule.name}” gets ${inPercent(shareRight(rule, next))} right.`);
printLine(`The violated guarantee is the longest option on ${inPercent(shareLongest(next))} of the cards.`);

printLine(`It’s the option most similar to the code on ${inPercent(shareMostLikeCode(next))}.`);

const others = [
  ...leftOut,
  ...cards
    .filter((card) => !next.includes(card))
    .map(({ id }) => ({ id, why: `It’s valid, but ${count} other cards are enough.` })),
];
if (why) for (const { id, why } of others) printLine(`${id}: ${why}`);
