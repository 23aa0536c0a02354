/**
 * The modules that the course provides to programs. `imports` in package.json maps them to files. The sandbox
 * knows only their names, and is given their code when a program needs it.
 */
export const courseModules = [
  '#course/sim',
  '#course/state-machines',
  '#course/ordering',
  '#course/raft',
  '#course/raft-server',
  '#course/hunts',
  '#course/events',
  '#course/shop',
  '#course/aeron',
  '#course/aeron-services',
  '#course/bank',
  '#course/harness',
  '#course/evaluate',
  '#course/metrics',
] as const;

export type CourseModule = (typeof courseModules)[number];

/** The course modules that a text mentions. That includes mentions in comments, which is harmless. */
export function courseModulesIn(text: string): readonly CourseModule[] {
  const named = new Set<string>(text.match(/#course\/[\w-]+/g));
  return courseModules.filter((name) => named.has(name));
}
