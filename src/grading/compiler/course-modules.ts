/**
 * The modules that the course provides to programs; `imports` in package.json gives their paths. The runtime receives
 * them: it knows their names, but not their content.
 */
export const courseModules = [
  '#course/sim',
  '#course/machines',
  '#course/ordering',
  '#course/raft',
  '#course/hunts',
  '#course/events',
  '#course/shop',
  '#course/aeron',
  '#course/aeron-services',
  '#course/bank',
  '#course/answers',
  '#course/nights',
] as const;

export type CourseModule = (typeof courseModules)[number];

/** The modules that a text names. One that is named only in a comment is included, which is harmless. */
export function courseModulesIn(text: string): readonly CourseModule[] {
  const named = new Set<string>(text.match(/#course\/[\w-]+/g));
  return courseModules.filter((name) => named.has(name));
}
