import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { sequencerWorkload, learnerSequencedSystem } from '#systems/harness/total-ordering/sequenced-system';
import { sequencerDescription } from '#systems/ordering/sequenced/description';

export const system: ExerciseSystem = {
  otherExercises: ['total-ordering/in-order-delivery'],
  about: 'Three replicas apply the requests of two clients in the order that your sequencer gives them.',
  description: sequencerDescription,
  scenario: `seed 5${sequencerWorkload}`,
  faults: [
    {
      name: 'Drop one message in five',
      lines: 'at 0ms loss 20%\nat 1s loss 0%',
      on: true,
    },
    {
      name: 'Crash the sequencer before it writes to its log',
      lines:
        'at 200ms crash sequencer before append\nat 400ms restart sequencer\nat 1300ms restart sequencer',
      on: true,
    },
    {
      name: 'Crash the sequencer after it has written to its log',
      lines: 'at 600ms crash sequencer after append\nat 700ms restart sequencer\nat 1300ms restart sequencer',
    },
    { name: 'Restart a replica with empty memory', lines: 'at 500ms crash r3\nat 800ms restart r3' },
  ],
  build: (own, sequencer) => learnerSequencedSystem(own, { sequencer }),
};
