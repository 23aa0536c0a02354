import { lengthInStream } from './log.ts';
import { ADMIN_ACTION, BACK_PRESSURED } from './service.ts';

/** The size of each buffer of a publication, in bytes. Aeron’s smallest has 64 KB. This one is small enough for a short run to fill it. */
const termLength = 512;

/** A stream of messages from a service to a client, the consensus module or a snapshot. */
export interface Publication {
  readonly position: number;
  /** @returns the position after the message, or a negative error code if nothing was sent */
  claim(length: number): number;
}

/** @param isBackPressured whether back pressure rejects the current message */
export function createPublication(isBackPressured: () => boolean): Publication {
  let position = 0;
  /** A message that got `ADMIN_ACTION` is past back-pressure, so its next attempt succeeds. */
  let hasRotated = false;
  return {
    get position() {
      return position;
    },
    claim(length) {
      if (!hasRotated && isBackPressured()) return BACK_PRESSURED;
      hasRotated = false;
      const used = position % termLength;
      const needed = lengthInStream(length);
      if (used > 0 && used + needed > termLength) {
        position += termLength - used;
        hasRotated = true;
        return ADMIN_ACTION;
      }
      position += needed;
      return position;
    },
  };
}
