import { useMemo, useRef, useState } from 'react';
import type { DuplicateCheck, PaymentMessage } from '../../figures/puzzles/payment-model.ts';
import {
  paymentPuzzleWithDuplicateCheck,
  paymentPuzzleWithBankCrash,
  paymentPuzzle,
} from '../../figures/puzzles/payment-puzzle.ts';
import type { ModelAction } from '../../sim/model-check/global-state.ts';
import { PuzzleView } from '../lessons/Puzzle/PuzzleView.tsx';
import { Button } from '../ui/Button.tsx';
import { useScrollReset } from '../ui/useScrollReset.ts';
import { IdempotencyLessonLink } from './IdempotencyLessonLink.tsx';
import { DedupConditionEditor } from './DedupConditionEditor.tsx';
import styles from './InteractiveIntro.module.css';

type Moves = readonly ModelAction<PaymentMessage>[];

type Step =
  | { readonly kind: 'bank' }
  | { readonly kind: 'line' }
  /**
   * The bank with the reader's condition: `watch` replays a failing run, and `plug` lets the reader crash it.
   */
  | { readonly kind: 'watch'; readonly condition: DuplicateCheck; readonly moves: Moves }
  | { readonly kind: 'crash'; readonly condition: DuplicateCheck };

const bank = paymentPuzzle();

/**
 * The home page's game: the reader makes a bank pay twice, writes the fix, and then tests it against a crash.
 */
export function PaymentGame() {
  const container = useRef<HTMLDivElement>(null);
  const [part, setPart] = useState<Step>({ kind: 'bank' });
  useScrollReset(container, part.kind);
  return (
    <div ref={container} className={styles.part}>
      <CurrentStep {...{ part, setPart }} />
    </div>
  );
}

interface CurrentStepProps {
  readonly part: Step;
  readonly setPart: (part: Step) => void;
}

function CurrentStep({ part, setPart }: CurrentStepProps) {
  const [counterexample, setCounterexample] = useState<Moves>([]);
  const [line, setLine] = useState('');
  const readerPuzzle = useMemo(() => {
    if (part.kind === 'watch') return paymentPuzzleWithDuplicateCheck(part.condition);
    return part.kind === 'crash' ? paymentPuzzleWithBankCrash(part.condition) : undefined;
  }, [part]);
  const back = (
    <Button variant="primary" data-next onClick={() => setPart({ kind: 'line' })}>
      Back to my fix
    </Button>
  );

  switch (part.kind) {
    case 'bank':
      return (
        <PuzzleView
          puzzle={bank}
          heading="h1"
          renderEnd={(games) => (
            <Button
              variant="primary"
              data-next
              onClick={() => {
                const won = games.find(({ violation }) => violation !== null);
                setCounterexample(won!.moves as Moves);
                setPart({ kind: 'line' });
              }}
            >
              Write the fix yourself
            </Button>
          )}
        />
      );
    case 'line':
      return (
        <DedupConditionEditor
          {...{ line, counterexample }}
          onLine={setLine}
          onWatch={(condition, moves) => setPart({ kind: 'watch', condition, moves })}
          onTryCrash={(condition) => setPart({ kind: 'crash', condition })}
        />
      );
    case 'watch':
      return (
        <PuzzleView
          key="watch"
          puzzle={readerPuzzle!}
          heading="h1"
          replay={part.moves as readonly ModelAction[]}
        >
          {back}
        </PuzzleView>
      );
    case 'crash':
      return (
        <PuzzleView
          key="plug"
          puzzle={readerPuzzle!}
          heading="h1"
          renderEnd={() => <IdempotencyLessonLink />}
        />
      );
  }
}
