import { figureFiles } from '../../src/plugins/figure-files.ts';

/**
 * Each demo's name, source file, and the JSON file that `npm run maintain -- examples` generates. Paths are
 * relative to the repository root.
 */
export const demoFiles = () =>
  [...figureFiles('demo')].map(([name, source]) => ({ name, source, json: source.replace(/ts$/, 'json') }));
