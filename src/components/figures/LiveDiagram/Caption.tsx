import type { DiagramGoal, DiagramPrediction } from '../../../figures/diagram/diagram.ts';
import type { DiagramStep } from '../../../figures/diagram/steps.ts';
import { TextWithCode } from '../../ui/TextWithCode.tsx';
import styles from './DiagramView.module.css';

interface CaptionProps {
  readonly step: DiagramStep;
  readonly goal: DiagramGoal | undefined;
  /** The question of the step before, and the option that the reader chose, if any. */
  readonly previousPrediction: DiagramPrediction | undefined;
  readonly choice: number | undefined;
}

const outcomeLeads = { ok: '✓ Outcome:', stalled: 'Outcome:', failed: '✗ Outcome:' };

export function Caption({
  step: { caption, outcome, isGoalMet },
  goal,
  previousPrediction,
  choice,
}: CaptionProps) {
  const isRight = choice === previousPrediction?.answer;
  return (
    <>
      <p>
        {previousPrediction && choice !== undefined && (
          <Lead kind={isRight ? 'ok' : 'failed'}>
            {isRight
              ? '✓ Correct.'
              : `✗ Not quite. The answer is “${previousPrediction.options[previousPrediction.answer]}”.`}
          </Lead>
        )}
        {outcome && <Lead kind={outcome.kind}>{outcomeLeads[outcome.kind]}</Lead>}
        <Formatted text={caption} />
      </p>
      {goal && (
        <p>
          {isGoalMet ? (
            <Lead kind="ok">✓ You reached the goal.</Lead>
          ) : (
            <>
              <Lead kind="goal">{outcome ? 'Goal not reached yet.' : 'Your goal:'}</Lead>
              <Formatted text={outcome ? goal.hint : goal.text} />
            </>
          )}
        </p>
      )}
    </>
  );
}

const Lead = ({ kind, children }: { readonly kind: string; readonly children: string }) => (
  <>
    <strong className={styles.lead} data-kind={kind}>
      {children}
    </strong>{' '}
  </>
);

const Formatted = ({ text }: { readonly text: string }) =>
  text.split('**').map((part, index) =>
    index % 2 === 0 ? (
      <TextWithCode key={index} text={part} />
    ) : (
      <strong key={index}>
        <TextWithCode text={part} />
      </strong>
    ),
  );
