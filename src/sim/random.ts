/** A seeded pseudorandom generator. The same seed gives the same numbers in Node and in every browser. */
export interface Random {
  /** A number from 0 up to, but not including, 1. */
  next(): number;
  /** A whole number from 0 up to, but not including, `below`. */
  integer(below: number): number;
  /** True with the given probability: never at 0, always at 1. */
  chance(probability: number): boolean;
  pick<Item>(items: readonly Item[]): Item;
}

export function seededRandom(seed: number): Random {
  if (!Number.isSafeInteger(seed))
    throw new RangeError(`A seed must be a safe integer, but received ${seed}.`);
  const nextUint32 = sfc32(seed);
  const next = () => nextUint32() / uint32Range;

  function integer(below: number): number {
    if (!Number.isInteger(below) || below < 1 || below > uint32Range) {
      throw new RangeError(`A bound must be an integer from 1 to 2^32, but received ${below}.`);
    }
    // Rejection sampling: values from the last multiple of the bound upward would cause modulo bias.
    const end = uint32Range - (uint32Range % below);
    let word = nextUint32();
    while (word >= end) word = nextUint32();
    return word % below;
  }

  return {
    next,
    integer,
    chance(probability) {
      if (!(probability >= 0 && probability <= 1)) {
        throw new RangeError(`A probability must be between 0 and 1, but received ${probability}.`);
      }
      return next() < probability;
    },
    pick(items) {
      if (items.length === 0) throw new RangeError('Can’t pick an item from an empty list.');
      return items[integer(items.length)]!;
    },
  };
}

const uint32Range = 2 ** 32;

/**
 * The generator sfc32 (Chris Doty-Humphrey, PractRand), with a state of four 32-bit words. It uses only integer operations, which give
 * the same result in every engine.
 */
function sfc32(seed: number): () => number {
  let a = seed | 0;
  let b = Math.floor(seed / uint32Range) | 0;
  let c = 0;
  let counter = 1;

  const nextUint32 = () => {
    const word = (a + b + counter) | 0;
    counter = (counter + 1) | 0;
    a = b ^ (b >>> 9);
    b = (c + (c << 3)) | 0;
    c = (((c << 21) | (c >>> 11)) + word) | 0;
    return word >>> 0;
  };
  // Neighboring seeds begin with similar states. These rounds decorrelate them.
  for (let round = 0; round < 16; round++) nextUint32();
  return nextUint32;
}
