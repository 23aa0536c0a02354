import { useEffect, useState, type ReactNode, type RefObject } from 'react';
import Link from '@docusaurus/Link';
import useBaseUrl from '@docusaurus/useBaseUrl';
import { shortcutKey } from '../../features/course/shortcut-key.ts';
import type { ReviewDeck } from '../../features/review/card.ts';
import { singleKeysAreOn } from '../ui/Shortcuts/useShortcuts.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import { CopiedLink, copyLink, type Copied } from '../ui/CopiedLink.tsx';
import styles from './Review.module.css';

export interface Judgement {
  readonly right: boolean;
  readonly said: string;
}

/** What every card has: how it is left, and who hears of the answer. */
export interface CardProps {
  readonly deck: ReviewDeck;
  readonly onJudged: (right: boolean) => void;
  readonly onNext: () => void;
  /** What the button to the next card says. */
  readonly next: string;
}

interface JudgedProps extends Omit<CardProps, 'onJudged'> {
  /** Undefined until the reader has answered. */
  readonly judgement: Judgement | undefined;
  /** The end of the card's address. */
  readonly hash: string;
  /** The reason. */
  readonly children: ReactNode;
}

/** How the reader has judged a card, why that is right or not, and where to go from here. */
export const Judged = ({ judgement, hash, deck, onNext, next, children }: JudgedProps) => (
  <>
    <div role="status">
      {judgement && (
        <div className={styles.told} data-right={judgement.right}>
          <p className={styles.verdict}>
            {judgement.right ? 'Correct.' : 'Not quite.'} {judgement.said}
          </p>
          {children}
        </div>
      )}
    </div>
    {judgement && (
      <ButtonRow className={styles.answers}>
        <Button look="primary" data-next data-key="n" onClick={onNext}>
          {next} <kbd>N</kbd>
        </Button>
        <ShareCard hash={hash} />
        <Link to={deck.lesson.to}>{deck.lesson.title}</Link>
      </ButtonRow>
    )}
  </>
);

function ShareCard({ hash }: { readonly hash: string }) {
  const page = useBaseUrl('/review/');
  const [copied, setCopied] = useState<Copied>();
  const copy = async () =>
    setCopied(await copyLink(async () => page + hash, 'this card without your answer'));
  return (
    <>
      <Button onClick={copy}>Copy link to this card</Button>
      <CopiedLink copied={copied} label="Link to this card" className={styles.copied!} />
    </>
  );
}

/** Answers to choose from, each with its number as its key. */
export const Answers = ({
  question,
  answers,
  onAnswer,
}: {
  readonly question: string;
  readonly answers: readonly string[];
  readonly onAnswer: (answer: string) => void;
}) => (
  <div role="group" aria-labelledby="question" className={styles.promises}>
    <h2 id="question">{question}</h2>
    {answers.map((answer, nth) => (
      <Button
        key={answer}
        data-next={nth === 0 || undefined}
        data-key={nth + 1}
        onClick={() => onAnswer(answer)}
      >
        <kbd>{nth + 1}</kbd> {answer}
      </Button>
    ))}
  </div>
);

/** Each button names its key. They are characters, so the reader can switch them off with all others (WCAG 2.1.4). */
export function useKeys(place: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    function press(event: KeyboardEvent) {
      const { ctrlKey, metaKey, altKey, repeat } = event;
      if (ctrlKey || metaKey || altKey || repeat || !singleKeysAreOn()) return;
      if (document.querySelector('dialog[open]') || (event.target as Element).closest('input, textarea'))
        return;
      const button = [...(place.current?.querySelectorAll<HTMLElement>('[data-key]') ?? [])].find(
        ({ dataset }) => dataset['key'] === shortcutKey(event).toLowerCase(),
      );
      if (!button) return;
      event.preventDefault();
      button.click();
    }
    document.addEventListener('keydown', press, true);
    return () => document.removeEventListener('keydown', press, true);
  }, [place]);
}
