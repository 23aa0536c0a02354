/** The seeds from 1 to `count` in ten ranges, so that each range can be a sampled test. */
export const seedRanges = (count: number): (readonly [first: number, last: number])[] =>
  Array.from({ length: 10 }, (_, index) => [
    Math.floor((index * count) / 10) + 1,
    Math.floor(((index + 1) * count) / 10),
  ]);
