import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useHistory, useLocation } from '@docusaurus/router';
import course from '@generated/lockstep-team/default/course.lazy.json';
import type { MeetingCourseData } from '../../../features/team/meeting-plan.ts';
import {
  voteUrlOf,
  toAnswerRevealedHash,
  isVotingHash,
  questionNamesInVoteHash,
  remainingQuestionNames,
} from '../../../features/team/vote-link.ts';
import {
  readBallot,
  saveBallot,
  saveVoteResult,
  describeVoteResult,
  type TeamBallot,
  type VoteResult,
} from '../../../features/team/vote-storage.ts';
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

/** The navbar's height plus a margin, in pixels. */
const navbarOffset = 76;

const instructions: Readonly<Record<Exclude<TeamBallot['step'], 'answer'>, string>> = {
  'first vote':
    'Choose an answer on your own. Then everyone holds up that number of fingers at the same time, and one person enters the votes here.',
  talk: 'Find someone who chose a different answer, and try to convince them.',
  'second vote': 'Vote again. Has anyone changed their mind?',
};
const next = { 'first vote': 'talk', talk: 'second vote', 'second vote': 'answer' } as const;
const buttonLabels = {
  'first vote': 'Start the discussion',
  talk: 'Vote again',
  'second vote': 'Show the answer',
} as const;

/** Peer instruction for a team: vote on a prediction, discuss, vote again, and only then see the answer. */
export default function Vote({ question, answers, onEnd }: VoteProps) {
  const history = useHistory();
  const { pathname, hash } = useLocation();
  const [name] = useState(questionNamesInVoteHash(hash)[0]!);
  const remaining = remainingQuestionNames(hash, (course as MeetingCourseData).questions);
  const [ballot, setBallot] = useState((): TeamBallot => {
    const saved = readBallot(name);
    const none = answers.map(() => 0);
    // A new link restarts a vote that has already finished.
    return saved && (saved.step === 'answer') !== isVotingHash(hash)
      ? saved
      : { step: 'first vote', first: none, second: none };
  });
  const { step, first, second } = ballot;
  const change = (to: Partial<TeamBallot>) => {
    const next = { ...ballot, ...to };
    setBallot(next);
    saveBallot(name, next);
  };
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Hide the rest of the lesson, which would give the answer away.
    const block = container.current!.closest('.markdown > *')!;
    block.toggleAttribute('data-asks-team', step !== 'answer');
    return () => block.removeAttribute('data-asks-team');
  }, [step]);
  useEffect(() => {
    const { top } = container.current!.closest('fieldset, section')!.getBoundingClientRect();
    scrollBy({ top: top - navbarOffset });
  }, []);

  const isOver = step === 'answer';
  useEffect(() => {
    if (isOver) onEnd?.();
    // oxlint-disable-next-line react/exhaustive-deps -- once, also when the team comes back
  }, [isOver]);

  const isVote = step === 'first vote' || step === 'second vote';
  const votes = step === 'first vote' ? first : second;
  const correctIndex = answers.findIndex(({ isRight }) => isRight);
  const voted: VoteResult = {
    question,
    before: { right: first[correctIndex]!, of: sum(first) },
    after: { right: second[correctIndex]!, of: sum(second) },
  };
  const areAgreed = first.filter((count) => count > 0).length === 1;
  const addVotes = (index: number, by: number) => {
    const now = votes.map((count, at) => (at === index ? Math.max(0, count + by) : count));
    change(step === 'first vote' ? { first: now } : { second: now });
  };
  function advance() {
    if (step === 'answer') return;
    change({ step: next[step] });
    if (step !== 'second vote') return;
    saveVoteResult(voted);
    history.replace({ pathname, hash: toAnswerRevealedHash(hash) });
  }
  return (
    <div ref={container} className={styles.vote}>
      <p role="status">
        {step === 'answer'
          ? describeVoteResult(voted)
          : step === 'talk' && areAgreed
            ? 'You all agree. Try to find a reason why you might be wrong.'
            : instructions[step]}
      </p>
      <ol>
        {answers.map(({ answer, isRight = false, reason }, index) => (
          <li key={answer} data-right={step === 'answer' ? isRight : undefined}>
            <div>
              {answer}
              {step === 'answer' && <div className={styles.reason}>{reason}</div>}
            </div>
            {isVote ? (
              <div className={styles.hands}>
                <Button aria-label={`Remove a vote for ${answer}`} onClick={() => addVotes(index, -1)}>
                  −
                </Button>
                <output>{votes[index]}</output>
                <Button aria-label={`Add a vote for ${answer}`} onClick={() => addVotes(index, 1)}>
                  +
                </Button>
              </div>
            ) : (
              <output>{step === 'talk' ? first[index] : `${first[index]} → ${second[index]}`}</output>
            )}
          </li>
        ))}
      </ol>
      <ButtonRow>
        {step === 'talk' && <DiscussionTimer />}
        {step !== 'answer' ? (
          <Button look="primary" disabled={isVote && sum(votes) === 0} onClick={advance}>
            {buttonLabels[step]}
          </Button>
        ) : remaining.length > 0 ? (
          <ButtonLink look="primary" to={voteUrlOf(remaining)}>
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

function DiscussionTimer() {
  const { clock, isOver, runs, press } = useCountdown(120, true);
  return (
    <Button onClick={press}>
      {isOver ? 'Time is up' : `${clock} ${runs ? 'left' : 'to discuss: start the timer'}`}
    </Button>
  );
}

const sum = (counts: readonly number[]) => counts.reduce((all, count) => all + count, 0);
