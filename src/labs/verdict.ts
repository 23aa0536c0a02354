import type { History, Step } from './replica.ts';

export interface LabResult {
  /** Acknowledged commands that at least one replica does not have. */
  readonly lost: number;
  /** Commands that at least one replica has applied more than once. */
  readonly doubled: number;
  /** The first place where two replicas differ. Undefined if all are equal. */
  readonly difference?: Difference;
}

/** What two replicas did there. */
export type Difference = readonly [Differing, Differing];

export interface Differing {
  readonly replica: number;
  /** Undefined if the replica has applied nothing more. */
  readonly step: Step | undefined;
}

/** Compares what was acknowledged with what the replicas have applied. */
export function checkReplicas(acknowledged: Iterable<number>, histories: readonly History[]): LabResult {
  const applied = histories.map(({ steps }) => new Set(steps.map(({ id }) => id)));
  const lost = [...acknowledged].filter((id) => applied.some((ids) => !ids.has(id)));
  const doubled = new Set(histories.flatMap(({ steps }) => [...repeats(steps)]));
  return { lost: lost.length, doubled: doubled.size, difference: firstDifference(histories) };
}

function* repeats(steps: readonly Step[]): Iterable<number> {
  const seen = new Set<number>();
  for (const { id } of steps) {
    if (seen.has(id)) yield id;
    seen.add(id);
  }
}

function firstDifference(histories: readonly History[]): Difference | undefined {
  const longest = Math.max(...histories.map(({ steps }) => steps.length));
  for (let nth = 0; nth < longest; nth++) {
    const [first, ...others] = histories.map(({ steps }, index) => ({
      replica: index + 1,
      step: steps[nth],
    }));
    const other = others.find(({ step }) => !same(first!.step, step));
    if (other) return [first!, other];
  }
  return undefined;
}

const same = (one: Step | undefined, other: Step | undefined): boolean =>
  one !== undefined &&
  other !== undefined &&
  one.position === other.position &&
  one.id === other.id &&
  one.outcome === other.outcome &&
  one.state === other.state;

/** The last line of a lab, which scripts can read. */
export const summaryLine = (engine: string, acknowledged: number, { lost, doubled, difference }: LabResult) =>
  `${engine}: ${acknowledged} acknowledged, ${lost} lost, ${doubled} doubled, replicas ${difference ? 'differ' : 'equal'}`;
