import type { SandboxEntry } from '../process/sandbox-code.ts';
import type { CompiledJob } from '../protocol.ts';
import { grade, testBuiltins } from './grade.ts';
import { serve } from './serve.ts';

const open: SandboxEntry = (postMessage, course, workedMs) => (order: CompiledJob) =>
  serve({ postMessage }, order, { ...testBuiltins, ...course }, grade, workedMs);

export default open;
