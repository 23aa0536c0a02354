import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { sequencerWorkload, learnerSequencedSystem } from '#systems/harness/total-ordering/sequenced-system';
import { sequencerDescription } from '#systems/ordering/sequenced/description';

export const system: ExerciseSystem = {
  about: 'Three replicas run your buffer and apply requests in the sequencer’s order.',
  description: sequencerDescription,
  scenario: `seed 1${sequencerWorkload}`,
  faults: [
    { name: 'Drop one message in five', lines: 'at 0ms loss 20%\nat 1s loss 0%', on: true },
    {
      name: 'Reorder messages',
      lines: 'at 0ms reordering 50%\nlatency 5ms to 30ms',
      on: true,
    },
    { name: 'Deliver one message in three twice', lines: 'at 0ms duplication 30%', on: true },
    { name: 'Restart a replica with empty memory', lines: 'at 500ms crash r3\nat 800ms restart r3' },
  ],
  build: (own, buffer) => learnerSequencedSystem(own, { buffer }),
};
