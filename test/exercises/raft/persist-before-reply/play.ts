import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

export const play: StatefulTest<typeof Answer> = {
  observables: {
    /** Writes may be split and in any order. Messages to different servers may be in any order too. */
    effectsOf(effects: readonly Answer.Effect[], { currentTerm, votedFor, log }: Answer.Server) {
      let disk: Answer.Disk = { currentTerm, votedFor, log };
      let inFirstMessage: Answer.Disk | undefined;
      let alwaysThere = log.length;
      let needless = 0;
      const sent: Record<string, Answer.Message[]> = {};
      const applied: Answer.Effect[] = [];
      for (const effect of effects) {
        const was = disk;
        if (effect.kind === 'persist') {
          const { currentTerm, votedFor } = effect;
          disk = { ...disk, currentTerm, votedFor };
          if (currentTerm === was.currentTerm && votedFor === was.votedFor) needless++;
        } else if (effect.kind === 'truncate' || effect.kind === 'append') {
          const log =
            effect.kind === 'truncate' ? was.log.slice(0, effect.from - 1) : [...was.log, ...effect.entries];
          disk = { ...disk, log };
          alwaysThere = Math.min(alwaysThere, log.length);
          if (log.length === was.log.length) needless++;
        } else {
          inFirstMessage ??= disk;
          if (effect.kind === 'apply') applied.push(effect);
          else (sent[effect.to] ??= []).push(effect.message);
        }
      }
      return {
        'on disk when the first message is sent': inFirstMessage ?? disk,
        'on the disk in the end': disk,
        'entries that were on the disk all the time': alwaysThere,
        'writes that change nothing': needless,
        sent,
        applied,
      };
    },
  },
};
