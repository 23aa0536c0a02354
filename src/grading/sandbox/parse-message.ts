import * as v from 'valibot';
import { readTrace } from '../../sim/trace/validate-trace.ts';
import { createSizeEstimator } from '../../lib/data/estimate-size.ts';
import type { SerializedValue } from '../verdict/serialize-value.ts';
import type { Failure } from '../verdict/verdict.ts';
import { outputLimits, truncate } from './limit-output.ts';
import type { FrameMessage } from './protocol.ts';

export const truncatedStringSchema = v.pipe(v.string(), v.transform(truncate));
const nonNegativeIntegerSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const time = v.pipe(v.number(), v.finite());

/** Checks the length first, so that nothing reads millions of items. */
export const boundedArraySchema = <Item extends v.GenericSchema>(item: Item, maxLength = 2_000) =>
  v.pipe(
    v.custom<readonly unknown[]>((value) => Array.isArray(value) && value.length <= maxLength),
    v.array(item),
  );

/** An argument or a result, as `truncatedCopy` copies it. */
const plain = v.custom<SerializedValue>((value) => createSizeEstimator(1_000)(value) < Infinity);

const call = v.object({
  name: truncatedStringSchema,
  given: boundedArraySchema(v.object({ name: v.optional(truncatedStringSchema), value: plain }), 100),
  result: v.optional(plain),
});

const differences = boundedArraySchema(
  v.object({
    at: truncatedStringSchema,
    expected: v.optional(truncatedStringSchema),
    received: v.optional(truncatedStringSchema),
  }),
  100,
);

const failure = v.object({
  kind: v.picklist(['wrong', 'threw', 'does-not-compile', 'timed-out', 'out-of-memory', 'tampered']),
  name: truncatedStringSchema,
  message: truncatedStringSchema,
  differences: v.optional(differences),
  moreDifferences: v.optional(nonNegativeIntegerSchema),
  calls: v.optional(boundedArraySchema(call, 100)),
  line: v.optional(nonNegativeIntegerSchema),
  column: v.optional(nonNegativeIntegerSchema),
  frame: v.optional(truncatedStringSchema),
  file: v.optional(truncatedStringSchema),
});

const error = v.object({
  name: truncatedStringSchema,
  message: truncatedStringSchema,
  stack: truncatedStringSchema,
});

const result = v.object({
  state: v.picklist(['pass', 'fail', 'skip']),
  error: v.optional(error),
  requirement: v.optional(nonNegativeIntegerSchema),
  compared: v.optional(v.object({ differences, omittedCount: nonNegativeIntegerSchema })),
  trace: v.optional(boundedArraySchema(truncatedStringSchema, 100_000)),
  steps: v.optional(boundedArraySchema(truncatedStringSchema)),
  keySteps: v.optional(boundedArraySchema(nonNegativeIntegerSchema, 100)),
  cause: v.optional(error),
  last: v.optional(call),
  waited: v.optional(time),
  unfinished: v.optional(truncatedStringSchema),
  endlessLine: v.optional(v.number()),
  reportedLine: v.optional(nonNegativeIntegerSchema),
  tampered: v.optional(truncatedStringSchema),
  statistics: v.optional(boundedArraySchema(truncatedStringSchema, 10)),
  skipped: v.optional(truncatedStringSchema),
});

const entry = v.variant('type', [
  v.object({
    type: v.literal('collected'),
    tests: boundedArraySchema(truncatedStringSchema),
    error: v.optional(error),
    waited: v.optional(time),
    tampered: v.optional(truncatedStringSchema),
  }),
  v.object({ type: v.literal('start'), test: truncatedStringSchema }),
  v.object({
    type: v.literal('printed'),
    lines: boundedArraySchema(truncatedStringSchema, outputLimits.consoleLines),
  }),
  v.object({ type: v.literal('end'), test: truncatedStringSchema, result }),
]);

const message = v.variant('type', [
  v.object({
    type: v.literal('console'),
    entries: boundedArraySchema(
      v.object({
        id: v.number(),
        level: v.picklist(['log', 'info', 'warn', 'error', 'debug']),
        depth: v.pipe(nonNegativeIntegerSchema, v.maxValue(100)),
        group: v.optional(v.boolean()),
        text: truncatedStringSchema,
        file: v.optional(truncatedStringSchema),
        line: v.optional(nonNegativeIntegerSchema),
      }),
    ),
    dropped: nonNegativeIntegerSchema,
  }),
  v.object({
    type: v.literal('trace'),
    trace: v.pipe(v.unknown(), v.transform(readTrace)),
  }),
  // `createOutputLimiter` has bounded its size. The code that started the run checks its shape.
  v.object({ type: v.literal('result'), value: v.unknown() }),
  v.object({ type: v.literal('cleared') }),
  v.object({ type: v.literal('test-event'), entry }),
  v.object({ type: v.picklist(['rejected', 'failed']), failure }),
  v.object({ type: v.literal('finished'), ms: time }),
  v.object({ type: v.literal('killed'), reason: v.picklist(['blocked', 'overran', 'crashed', 'stopped']) }),
]) satisfies v.GenericSchema<unknown, FrameMessage | { type: 'heartbeat' }>;

/**
 * Validates a message from a sandbox. A program shares its thread with the code that sends messages and could
 * have tampered with it, so everything that's stored or shown must pass through here.
 *
 * @throws TypeError if the message is malformed
 */
export function parseSandboxMessage(data: unknown): FrameMessage {
  const read = v.safeParse(message, data);
  if (!read.success) throw new TypeError('The code runner sent a malformed message.');
  return read.output;
}

/** The failure for a run that sent a malformed message. */
export const malformedMessageFailure = ({ message }: Error): Failure => ({
  kind: 'tampered',
  name: 'TamperError',
  message: `The program interfered with the code runner, so it was stopped. ${message}`,
});
