/** `npm run format` and `npm run lint`. The first argument is `oxfmt` or `oxlint`, which gets the others. */
import { spawnSync } from 'node:child_process';
import { vitestRoot } from '../src/lib/node/repo-root.ts';
import '#settings';

// This imports docs/course.json as it is, so it has to load after `#settings` has reported any mistake in that file.
const { isStockCourse } = await import('../test/course/house-style.ts');

/** Format and lint are house style, so they leave out the content once a company has added its own. */
const skipped = isStockCourse ? [] : ['docs/**', 'exercises/**', 'test/exercises/**'];

const [tool, ...args] = process.argv.slice(2);
const exclusions = skipped.map((files) => (tool === 'oxfmt' ? `!${files}` : `--ignore-pattern=${files}`));
const { status } = spawnSync(
  process.execPath,
  [`${vitestRoot}/node_modules/${tool}/bin/${tool}`, ...args, ...exclusions],
  { stdio: 'inherit' },
);
process.exit(status ?? 1);
