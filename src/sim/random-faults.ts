import type { Intervention, Script, ScriptLine, RandomFaults } from './intervention.ts';
import { sampleExponential } from './latency.ts';
import type { NodeId } from './program.ts';
import type { Random } from './random.ts';
import { randomStream } from './random-streams.ts';
import type { Time } from './time.ts';

/**
 * Expands a `RandomFaults` line into a script of faults and recoveries. Faults arrive as a Poisson process, determined by
 * the seed.
 */
export function generateFaults(
  faults: RandomFaults,
  start: Time,
  seed: number,
  nodes: readonly NodeId[],
): Script {
  // The stream's name determines what each seed generates, so changing it would change recorded runs.
  const random = randomStream(seed, `storm of ${faults.of} at ${start}`);
  const [shortest, longest] = faults.duration;
  const lines: ScriptLine[] = [];
  const gap = () => Math.max(1, Math.round(faults.every * sampleExponential(random)));
  for (let at = start + gap(); at < faults.until; at += gap()) {
    const end = Math.min(faults.until, at + shortest + random.integer(longest - shortest + 1));
    const { inject, recover } = generateEpisode(faults.of, random, nodes);
    for (const intervention of inject) lines.push({ at, intervention });
    for (const intervention of recover) lines.push({ at: end, intervention });
  }
  return lines.sort((one, other) => one.at - other.at);
}

interface FaultEpisode {
  readonly inject: readonly Intervention[];
  readonly recover: readonly Intervention[];
}

function generateEpisode(of: RandomFaults['of'], random: Random, nodes: readonly NodeId[]): FaultEpisode {
  switch (of) {
    case 'crashes': {
      const node = random.pick(nodes);
      return { inject: [{ kind: 'crash', node }], recover: [{ kind: 'restart', node }] };
    }
    case 'pauses': {
      const node = random.pick(nodes);
      return { inject: [{ kind: 'pause', node }], recover: [{ kind: 'resume', node }] };
    }
    case 'cuts': {
      if (nodes.length < 2) return { inject: [], recover: [] };
      const from = random.pick(nodes);
      const to = random.pick(nodes.filter((node) => node !== from));
      const link = { from, to, directions: random.chance(0.5) ? 'both' : 'one' } as const;
      return { inject: [{ kind: 'cut', ...link }], recover: [{ kind: 'heal', ...link }] };
    }
    case 'partitions': {
      const left = nodes.filter(() => random.chance(0.5));
      const right = nodes.filter((node) => !left.includes(node));
      if (left.length === 0 || right.length === 0) return { inject: [], recover: [] };
      const recover = left.flatMap((from) =>
        right.map((to) => ({ kind: 'heal', from, to, directions: 'both' }) as const),
      );
      return { inject: [{ kind: 'partition', groups: [left, right] }], recover };
    }
  }
}
