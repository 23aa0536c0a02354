import type { SandboxEntry } from '../process/bundle-sandbox-code.ts';
import type { CompiledJob } from '../protocol.ts';
import { grade, testSuiteBuiltinModules } from './grade.ts';
import { serveJob } from './serve-job.ts';

const open: SandboxEntry = (postMessage, course, cpuTimeMs) => (job: CompiledJob) =>
  serveJob({ postMessage }, job, { ...testSuiteBuiltinModules, ...course }, grade, cpuTimeMs);

export default open;
