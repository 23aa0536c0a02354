import { beforeAll, describe, expect, it } from 'vitest';
import type { WorkerMessage } from '../../src/grading/sandbox/protocol.ts';
import { hashTrace } from '../../src/sim/index.ts';
import {
  applySharedCode,
  decodeExampleHash,
  encodeExampleHash,
} from '../../src/features/progress/share-example-link.ts';
import { readExamples } from '../../src/features/cli/lesson-examples.ts';
import { openWorkerPool, type WorkerPool } from '../../src/grading/sandbox/process/worker-pool.ts';

/**
 * A share link contains the example's code, including its seed and script, so everyone who opens it sees the
 * same run. The mechanism is the same for every example, so five are enough.
 */
const examplesWithTraces = readExamples()
  .filter(({ files, entry }) => /console\.log\((world\.)?trace/.test(files[entry]!))
  .slice(0, 5);

let workers: WorkerPool;
beforeAll(async () => {
  workers = await openWorkerPool();
});

const tracesIn = (messages: readonly WorkerMessage[]) =>
  messages.flatMap((message) => (message.type === 'trace' ? [hashTrace(message.trace)] : []));

describe.each(examplesWithTraces)('a link to “$title”', ({ title, files, entry }) => {
  it('with another seed and one more line of script gives the same run, event by event', async () => {
    const code = files[entry]!.replace(/seed( =)? \d+/, 'seed$1 4711').replace(
      /(latency [^\n`]*)/,
      '$1\n  duplication 5%',
    );
    expect(code).not.toBe(files[entry]);
    const edited = { ...files, [entry]: code };
    const shared = await decodeExampleHash(await encodeExampleHash({ example: title, files: edited }));
    const opened = applySharedCode(new Map([[title, files]]), shared);
    const editedTraces = tracesIn(await workers.run(edited, entry));
    expect(editedTraces).toHaveLength(1);
    expect(tracesIn(await workers.run(opened, entry))).toEqual(editedTraces);
    expect(tracesIn(await workers.run(files, entry))).not.toEqual(editedTraces);
  });
});
