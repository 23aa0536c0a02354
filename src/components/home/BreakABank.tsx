import { useMemo, useRef, useState } from 'react';
import type { Condition, Message } from '../../puzzles/payment.ts';
import { ownLine, ownLineWithPlug, paymentPuzzle } from '../../puzzles/payment-puzzle.ts';
import type { ModelAction } from '../../sim/model-check/global-state.ts';
import { LinkedPuzzle } from '../lessons/Puzzle/LinkedPuzzle.tsx';
import { PuzzleView } from '../lessons/Puzzle/PuzzleView.tsx';
import { Button } from '../ui/Button.tsx';
import { useTop } from '../ui/useScrollReset.ts';
import { GoOnToLesson } from './GoOnToLesson.tsx';
import { WriteTheLine } from './WriteTheLine.tsx';
import styles from './FirstMinute.module.css';

type Moves = readonly ModelAction<Message>[];

type Part =
  | { readonly is: 'bank' }
  | { readonly is: 'line' }
  /** The reader’s line at work: a game that breaks it, or with a plug to pull. */
  | { readonly is: 'watch'; readonly condition: Condition; readonly moves: Moves }
  | { readonly is: 'plug'; readonly condition: Condition };

const bank = paymentPuzzle();

/** Where the page is: its hash may hold a game that plays by itself. */
export interface BreakABankProps {
  readonly hash: string;
  readonly pathname: string;
}

export function BreakABank(props: BreakABankProps) {
  const place = useRef<HTMLDivElement>(null);
  const [part, setPart] = useState<Part>({ is: 'bank' });
  useTop(place, part.is);
  return (
    <div ref={place} className={styles.part}>
      <ShownPart {...props} {...{ part, setPart }} />
    </div>
  );
}

interface ShownPartProps extends BreakABankProps {
  readonly part: Part;
  readonly setPart: (part: Part) => void;
}

function ShownPart({ part, setPart, ...page }: ShownPartProps) {
  const [crime, setCrime] = useState<Moves>([]);
  const [line, setLine] = useState('');
  const own = useMemo(() => {
    if (part.is === 'watch') return ownLine(part.condition);
    return part.is === 'plug' ? ownLineWithPlug(part.condition) : undefined;
  }, [part]);
  const back = (
    <Button look="primary" data-next onClick={() => setPart({ is: 'line' })}>
      Back to my fix
    </Button>
  );

  switch (part.is) {
    case 'bank':
      return (
        <LinkedPuzzle
          {...page}
          puzzle={bank}
          heading="h1"
          after={(games) => (
            <Button
              look="primary"
              data-next
              onClick={() => {
                const won = games.find(({ broken }) => broken !== null);
                setCrime(won!.moves as Moves);
                setPart({ is: 'line' });
              }}
            >
              Write the fix yourself
            </Button>
          )}
        />
      );
    case 'line':
      return (
        <WriteTheLine
          {...{ line, crime }}
          onLine={setLine}
          onWatch={(condition, moves) => setPart({ is: 'watch', condition, moves })}
          onPlug={(condition) => setPart({ is: 'plug', condition })}
        />
      );
    case 'watch':
      return (
        <PuzzleView key="watch" puzzle={own!} heading="h1" replay={part.moves as readonly ModelAction[]}>
          {back}
        </PuzzleView>
      );
    case 'plug':
      return <PuzzleView key="plug" puzzle={own!} heading="h1" after={() => <GoOnToLesson />} />;
  }
}
