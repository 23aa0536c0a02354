import type { Random } from './random.ts';
import type { Time } from './time.ts';

/** How long a message takes to arrive, in milliseconds. */
export type Latency =
  | { readonly kind: 'constant'; readonly ms: Time }
  | { readonly kind: 'uniform'; readonly from: Time; readonly to: Time }
  /** Mostly short, sometimes very long, like the delays that queues cause. */
  | { readonly kind: 'exponential'; readonly mean: Time };

export function sampleLatency(latency: Latency, random: Random): Time {
  switch (latency.kind) {
    case 'constant':
      return latency.ms;
    case 'uniform':
      return latency.from + random.integer(latency.to - latency.from + 1);
    case 'exponential':
      return Math.round(latency.mean * sampleExponential(random));
  }
}

/**
 * Samples the exponential distribution with mean 1, using only comparisons of uniform samples (John von
 * Neumann 1951, "Various techniques used in connection with random digits"). It avoids `Math.log`, whose last
 * bit can differ between engines.
 *
 * A descending run that begins with x has an odd length with probability exp(-x).
 */
export function sampleExponential(random: Random): number {
  for (let integerPart = 0; ; integerPart++) {
    const first = random.next();
    let length = 1;
    let last = first;
    for (let next = random.next(); next < last; next = random.next()) {
      last = next;
      length += 1;
    }
    if (length % 2 === 1) return integerPart + first;
  }
}
