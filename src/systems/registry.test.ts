import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { repoRoot } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import { scenarioPaths } from '../plugins/figures/scenario-files.ts';
import { runRegisteredScenario } from './registry.ts';

const paths = scenarioPaths();

describe('a figure', () => {
  it.each(paths)('can be made from %s', (path) => {
    const { trace } = runRegisteredScenario(readText(`${repoRoot}/${path}`));
    expect(trace.events.length).toBeGreaterThan(10);
    expect(trace.omitted).toBe(0);
  });

  it('names its scenario without a folder, so no two scenarios have the same name', () => {
    expect(new Set(paths.map((path) => basename(path))).size).toBe(paths.length);
  });
});
