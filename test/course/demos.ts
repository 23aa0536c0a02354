import type { Demo, DemoInput, DemoResult } from '../../src/figures/demos/demo.ts';
import { faultHandlePositions } from '../../src/figures/demos/failing-seeds.ts';
import { figureFiles } from '../../src/plugins/figures/figure-files.ts';

/**
 * Each demo's name, source file, and the two files that `npm run maintain -- generate examples` generates. Paths are
 * relative to the repository root.
 */
export const demoFiles = () =>
  [...figureFiles('demo')].map(([name, source]) => ({
    name,
    source,
    json: source.replace(/ts$/, 'json'),
    captions: source.replace(/ts$/, 'txt'),
  }));

/**
 * The captions of a demo, for review: one entry for each handle position at which their wording changes, without
 * and with the fix. An entry of a sequence diagram includes its rows.
 */
export function recordCaptions(demo: Pick<Demo, 'fault' | 'choice' | 'precomputed' | 'play'>): string {
  const inputs = (demo.precomputed.code === '' ? [false] : [false, true]).flatMap((isFixed) =>
    faultHandlePositions(demo).map((at): DemoInput => ({ at, isFixed, seed: 0 })),
  );
  const wordingOf = ({ isBroken, headline, why }: DemoResult) =>
    `${isBroken} ${headline} ${why}`.replace(/\d+/g, '');
  return inputs
    .map((input) => ({ ...input, run: demo.play(input) }))
    .filter(({ isFixed, run }, index, all) => {
      const before = all[index - 1];
      return before?.isFixed !== isFixed || wordingOf(before.run) !== wordingOf(run);
    })
    .flatMap(({ at, isFixed, run }) => {
      const picture = run.draw();
      const rows = 'rows' in picture ? picture.rows : [];
      return [
        `${at}${isFixed ? ', fixed' : ''}: ${run.isBroken ? '✗' : '✓'} ${run.headline} ${run.why}\n`,
        ...rows.map((row) => `  ${row.at} ms: ${row.caption}\n`),
      ];
    })
    .join('');
}
