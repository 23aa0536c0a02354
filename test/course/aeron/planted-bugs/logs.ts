import type * as Positions from '../../../../src/systems/aeron/consensus/positions.ts';
import type * as StepContexts from '../../../../src/systems/aeron/consensus/step-context.ts';
import type * as Logs from '../../../../src/systems/aeron/log.ts';
import type * as RecordingLogs from '../../../../src/systems/aeron/recording-log.ts';
import { inModule, mapInput, type PlantedBug } from './mutation.ts';

export const logs: readonly PlantedBug[] = [
  {
    name: 'applies entries of its own log before they are committed',
    seed: 10,
    replace: [
      inModule<typeof Positions>('consensus/positions.ts', () => ({
        quorumPosition: ({ state }) => state.log.at(-1)?.position ?? 0,
      })),
    ],
  },
  {
    name: 'keeps entries after the beginning of the leader’s term',
    seed: 7,
    replace: [inModule<typeof Logs>('log.ts', () => ({ truncate: (log) => log }))],
  },
  {
    name: 'truncates its log, but has the old one again after a restart',
    seed: 16,
    wrap: mapInput((input) => {
      if (input.kind !== 'start') return input;
      const records = (input.disk['log'] ?? []) as readonly object[];
      const log = records.filter((record) => !('truncatedTo' in record));
      return { ...input, disk: { ...input.disk, log } };
    }),
  },
  {
    name: 'joins at the leader’s own term, and skips the terms in between',
    seed: 76,
    replace: [
      inModule<typeof RecordingLogs>('recording-log.ts', ({ lastTerm }) => ({ firstTermAfter: lastTerm })),
    ],
  },
  {
    name: 'stamps entries with its own clock, even if that is behind the log',
    seed: 3,
    replace: [
      inModule<typeof StepContexts>('consensus/step-context.ts', ({ entryFor }) => ({
        entryFor: (context, event) => ({ ...entryFor(context, event), timestamp: context.clock }),
      })),
    ],
  },
];
