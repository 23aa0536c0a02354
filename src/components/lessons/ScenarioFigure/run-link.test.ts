import { describe, expect, it } from 'vitest';
import { runRegisteredScenario, errorMessages } from '../../../systems/registry.ts';
import { readRunHash, encodeRunHash } from './run-link.ts';

const text = 'system gating\nseed 3\nlatency 10ms\nat 10ms client A sends A to sequencer\nuntil 200ms\n';

describe('a link to a run', () => {
  it('carries the figure, the seed and the script', async () => {
    const hash = await encodeRunHash({ figure: 'A figure', text });
    expect(hash).toMatch(/^#run=1\.[\w-]+$/);
    expect(await readRunHash(hash)).toEqual({ figure: 'A figure', text });
  });

  it.each(['', '1.', '1.abc', 'hello%', '9.abcd'])(
    'that reads #run=%s is rejected with a clear message',
    async (rest) => {
      await expect(readRunHash(`#run=${rest}`)).rejects.toThrow(
        /^The run in this link was not opened: .+\.$/,
      );
    },
  );

  it('that was edited by hand in the middle is rejected with a clear message', async () => {
    const hash = await encodeRunHash({ figure: 'A figure', text });
    const at = Math.floor(hash.length / 2);
    const edited = hash.slice(0, at) + (hash[at] === 'A' ? 'B' : 'A') + hash.slice(at + 1);
    await expect(readRunHash(edited)).rejects.toThrow('The run in this link was not opened');
  });
});

describe('the text of a scenario', () => {
  it('gives the same run every time', () => {
    expect(runRegisteredScenario(text).trace).toEqual(runRegisteredScenario(text).trace);
    expect(runRegisteredScenario(text).trace.events.length).toBeGreaterThan(20);
  });

  const problems = (text: string) => {
    try {
      runRegisteredScenario(text);
    } catch (error) {
      return errorMessages(error);
    }
    return [];
  };

  it('that cannot be read is reported line by line', () => {
    expect(problems('system gating\nseed 3\nexplode n1\nuntil 5ms')).toEqual([
      expect.stringMatching(/^Line 3: /),
    ]);
  });

  it('that names no system, or an unknown one, lists the systems that exist', () => {
    expect(problems('seed 1')[0]).toContain('names no system');
    expect(problems('system __proto__\nseed 1')[0]).toContain('Use one of: aeron-auction');
  });
});
