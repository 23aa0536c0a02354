import { statSync } from 'node:fs';
import { filesUnder } from '../../catalogue/catalogue.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { isDisabledPage } from '../navigation/disabled-pages.ts';

/** The pages, partials and components that can show code or a diagram, relative to the repository root. */
export const authoredFiles = (): string[] =>
  ['docs', 'src/pages', 'src/components']
    .flatMap((folder) => filesUnder(`${repoRoot}/${folder}`, '').map((file) => `${folder}/${file}`))
    .filter((file) => /\.(mdx?|jsx?|tsx)$/.test(file) && !isDisabledPage(file))
    // A folder can be called `node.js`.
    .filter((file) => statSync(`${repoRoot}/${file}`, { throwIfNoEntry: false })?.isFile());
