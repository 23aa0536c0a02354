import { useState } from 'react';
import { vote } from '../../systems/voting/index.ts';
import { corePath } from '../../features/course/core-page.ts';
import { Button } from '../ui/Button.tsx';
import { ButtonLink } from '../ui/ButtonLink.tsx';
import styles from './FirstMinute.module.css';

const right = ['Write', 'software', 'that', 'must', 'never', 'be', 'wrong.'];
const wrong = ['Wrote', 'hardware', 'than', 'might', 'ever', 'bee', 'right.'];
const servers = [1, 2, 3];

interface HeadlineProps {
  readonly onBegin: () => void;
  /** Called when the reader changes a word: they will go on. */
  readonly onTouch: () => void;
}

/** The headline is stored on three servers, and the reader sees what most of them say. */
export function Headline({ onBegin, onTouch }: HeadlineProps) {
  const [copies, setCopies] = useState(() => servers.map(() => right));
  const change = (server: number, place: number) => {
    onTouch();
    setCopies(
      copies.map((copy, nth) =>
        nth === server - 1 ? copy.with(place, (copy[place] === right[place] ? wrong : right)[place]!) : copy,
      ),
    );
  };
  const votes = right.map((_, place) =>
    vote(servers.map((replica) => ({ replica, position: 0, state: copies[replica - 1]![place]! }))),
  );
  const read = votes.map((decision) => (decision.outcome === 'agreed' ? decision.state : ''));
  const isOutvoted = (server: number) =>
    votes.some((decision) => decision.outcome === 'agreed' && decision.suspects.includes(server));
  return (
    <>
      <h1 className={styles.headline}>
        {read.map((word, place) => (
          <span key={place}>{word === right[place] ? word : <em>{word}</em>} </span>
        ))}
      </h1>
      <p className={styles.about} role="status">
        <About hasChanged={read.join() !== right.join()} isOutvoted={servers.some(isOutvoted)} />
      </p>
      <div className={styles.copies}>
        {servers.map((server) => (
          <div key={server} className={styles.copy} data-outvoted={isOutvoted(server) || undefined}>
            <span className={styles.server}>Server {server}</span>
            <ul aria-label={`Server ${server}`}>
              {copies[server - 1]!.map((word, place) => (
                <li key={place}>
                  <button
                    type="button"
                    aria-pressed={word !== right[place]}
                    onClick={() => change(server, place)}
                  >
                    {word}
                  </button>
                </li>
              ))}
            </ul>
            <span className={styles.verdict}>{isOutvoted(server) ? '✗ outvoted' : '✓ agrees'}</span>
          </div>
        ))}
      </div>
      <p className={styles.begin}>
        <ButtonLink look="primary" to={corePath}>
          Start the course
        </ButtonLink>
        <Button data-next onClick={onBegin}>
          Break a bank
        </Button>
      </p>
    </>
  );
}

function About({ hasChanged, isOutvoted }: { readonly hasChanged: boolean; readonly isOutvoted: boolean }) {
  if (hasChanged)
    return (
      <>
        <b>Two replicas agree on a wrong word, so the headline is wrong.</b> Three replicas tolerate only one
        fault. Now try a bank.
      </>
    );
  if (isOutvoted)
    return (
      <>
        <b>The headline has not changed.</b> The other two servers outvote the faulty one. Now click the same
        word in one of them.
      </>
    );
  return (
    <>
      This headline is replicated on three servers, and you see what the majority says.{' '}
      <b>Try to break it: click any word below.</b>
    </>
  );
}
