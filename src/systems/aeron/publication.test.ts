import { describe, expect, it } from 'vitest';
import { createPublication } from './publication.ts';
import { ADMIN_ACTION, BACK_PRESSURED } from './service.ts';

describe('a publication', () => {
  it('returns the position after a message with its header and padding', () => {
    const { claim } = createPublication(() => false);
    expect([claim(32), claim(33)]).toEqual([64, 64 + 96]);
  });

  it('rejects a message that does not fit into the rest of a buffer, and then writes it to the next one', () => {
    const { claim } = createPublication(() => false);
    const results = Array.from({ length: 7 }, () => claim(96));
    expect(results).toEqual([128, 256, 384, 512, 640, 768, 896]);
    expect([claim(97), claim(97)]).toEqual([ADMIN_ACTION, 1_024 + 160]);
  });

  it('applies no back pressure to the attempt that follows ADMIN_ACTION', () => {
    let attempts = 0;
    const { claim } = createPublication(() => attempts++ % 2 === 0);
    const results = Array.from({ length: 5 }, () => claim(288));
    expect(results).toEqual([BACK_PRESSURED, 320, BACK_PRESSURED, ADMIN_ACTION, 512 + 320]);
  });

  it('accepts a message that is longer than a buffer', () => {
    const { claim } = createPublication(() => false);
    expect([claim(1), claim(5_000), claim(5_000)]).toEqual([64, ADMIN_ACTION, 512 + 5_152]);
  });

  it('sends nothing and keeps its position when back pressure rejects a message', () => {
    let isFull = true;
    const publication = createPublication(() => isFull);
    expect([publication.claim(32), publication.position]).toEqual([BACK_PRESSURED, 0]);
    isFull = false;
    expect(publication.claim(32)).toBe(64);
  });
});
