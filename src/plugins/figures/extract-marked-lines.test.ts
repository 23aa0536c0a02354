import { expect, it } from 'vitest';
import { extractMarkedLines } from './extract-marked-lines.ts';

it('finds the lines between the marks, without their indent', () => {
  const source = 'a\n  // BEGIN SWITCH: fast\n  if (fast)\n    run();\n  // END SWITCH\nb\n';
  expect(extractMarkedLines(source, 'fast')).toBe('if (fast)\n  run();');
  expect(extractMarkedLines(source, 'slow')).toBeUndefined();
});
