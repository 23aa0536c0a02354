import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useHistory, useLocation } from '@docusaurus/router';
import course from '@generated/lockstep-team/default/course.lazy.json';
import type { CourseData } from '../../../features/team/meeting-plan.ts';
import { addressOf, afterVote, isVoting, namesIn, nextQuestions } from '../../../features/team/vote.ts';
import {
  readBallot,
  saveBallot,
  saveVoted,
  tellVoted,
  type Ballot,
  type Voted,
} from '../../../features/team/voted.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { ButtonLink } from '../../ui/ButtonLink.tsx';
import { useCountdown } from '../../ui/useCountdown.ts';
import styles from './Vote.module.css';

interface VoteProps {
  readonly question: string;
  readonly answers: readonly {
    readonly answer: string;
    readonly isRight?: boolean;
    readonly reason: ReactNode;
  }[];
  /** Called when the team may see the answer. */
  readonly onEnd?: () => void;
}

/** Its height with a margin, in pixels. */
const navbar = 76;

const says: Readonly<Record<Exclude<Ballot['step'], 'answer'>, string>> = {
  'first vote':
    'Choose an answer on your own. Then everyone holds up that number of fingers at the same time, and one person enters the votes here.',
  talk: 'Find someone who chose a different answer, and try to convince them.',
  'second vote': 'Vote again. Has anyone changed their mind?',
};
const next = { 'first vote': 'talk', talk: 'second vote', 'second vote': 'answer' } as const;
const buttons = {
  'first vote': 'Start the discussion',
  talk: 'Vote again',
  'second vote': 'Show the answer',
} as const;

/** A team answers a question of a lesson: it votes by fingers, talks, votes again, and only then sees the answer. */
export default function Vote({ question, answers, onEnd }: VoteProps) {
  const history = useHistory();
  const { pathname, hash } = useLocation();
  const [name] = useState(namesIn(hash)[0]!);
  const remaining = nextQuestions(hash, (course as CourseData).questions);
  const [ballot, setBallot] = useState((): Ballot => {
    const kept = readBallot(name);
    const none = answers.map(() => 0);
    // A new link asks a question again that has been answered.
    return kept && (kept.step === 'answer') !== isVoting(hash)
      ? kept
      : { step: 'first vote', first: none, second: none };
  });
  const { step, first, second } = ballot;
  const change = (to: Partial<Ballot>) => {
    const next = { ...ballot, ...to };
    setBallot(next);
    saveBallot(name, next);
  };
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // What follows in the lesson would tell the answer.
    const block = place.current!.closest('.markdown > *')!;
    block.toggleAttribute('data-asks-team', step !== 'answer');
    return () => block.removeAttribute('data-asks-team');
  }, [step]);
  useEffect(() => {
    const { top } = place.current!.closest('fieldset, section')!.getBoundingClientRect();
    scrollBy({ top: top - navbar });
  }, []);

  const isOver = step === 'answer';
  useEffect(() => {
    if (isOver) onEnd?.();
    // oxlint-disable-next-line react/exhaustive-deps -- once, also when the team comes back
  }, [isOver]);

  const isVote = step === 'first vote' || step === 'second vote';
  const hands = step === 'first vote' ? first : second;
  const right = answers.findIndex(({ isRight }) => isRight);
  const voted: Voted = {
    question,
    before: { right: first[right]!, of: sum(first) },
    after: { right: second[right]!, of: sum(second) },
  };
  const areAgreed = first.filter((count) => count > 0).length === 1;
  const raise = (nth: number, by: number) => {
    const now = hands.map((count, at) => (at === nth ? Math.max(0, count + by) : count));
    change(step === 'first vote' ? { first: now } : { second: now });
  };
  function go() {
    if (step === 'answer') return;
    change({ step: next[step] });
    if (step !== 'second vote') return;
    saveVoted(voted);
    history.replace({ pathname, hash: afterVote(hash) });
  }
  return (
    <div ref={place} className={styles.vote}>
      <p role="status">
        {step === 'answer'
          ? tellVoted(voted)
          : step === 'talk' && areAgreed
            ? 'You all agree. Try to find a reason why you might be wrong.'
            : says[step]}
      </p>
      <ol>
        {answers.map(({ answer, isRight = false, reason }, nth) => (
          <li key={answer} data-right={step === 'answer' ? isRight : undefined}>
            <div>
              {answer}
              {step === 'answer' && <div className={styles.reason}>{reason}</div>}
            </div>
            {isVote ? (
              <div className={styles.hands}>
                <Button aria-label={`Remove a vote for ${answer}`} onClick={() => raise(nth, -1)}>
                  −
                </Button>
                <output>{hands[nth]}</output>
                <Button aria-label={`Add a vote for ${answer}`} onClick={() => raise(nth, 1)}>
                  +
                </Button>
              </div>
            ) : (
              <output>{step === 'talk' ? first[nth] : `${first[nth]} → ${second[nth]}`}</output>
            )}
          </li>
        ))}
      </ol>
      <ButtonRow>
        {step === 'talk' && <TalkClock />}
        {step !== 'answer' ? (
          <Button look="primary" disabled={isVote && sum(hands) === 0} onClick={go}>
            {buttons[step]}
          </Button>
        ) : remaining.length > 0 ? (
          <ButtonLink look="primary" to={addressOf(remaining)}>
            Next question
          </ButtonLink>
        ) : (
          <>
            <ButtonLink look="primary" to="#in-your-own-system">
              Discuss your own system
            </ButtonLink>
            <ButtonLink to="/team/#hour">Back to the team page</ButtonLink>
          </>
        )}
      </ButtonRow>
    </div>
  );
}

function TalkClock() {
  const { clock, isOver, runs, press } = useCountdown(120, true);
  return (
    <Button onClick={press}>
      {isOver ? 'Time is up' : `${clock} ${runs ? 'left' : 'to discuss: start the timer'}`}
    </Button>
  );
}

const sum = (counts: readonly number[]) => counts.reduce((all, count) => all + count, 0);
