import { useEffect, useState, type RefObject } from 'react';
import { useHistory } from '@docusaurus/router';
import useDocusaurusContext from '@docusaurus/useDocusaurusContext';
import { excerptOf, highlightMatches } from '../../../features/course/search-excerpt.ts';
import type { SearchResult, SearchHit } from '../../../features/course/search.ts';
import { prepare } from './engine.ts';
import styles from './SearchResults.module.css';

/** The state of the open result list. `active` is the ID of the option that Enter would open. */
export interface Popup {
  readonly active: string;
}

export interface FoundProps {
  readonly query: string;
  /** Enter was pressed, perhaps before the results arrived: the active result opens as soon as there is one. */
  readonly entered: boolean;
  readonly open: boolean;
  /** The id for the list. */
  readonly list: string;
  /** Receives the function that handles the other keys pressed in the search box. */
  readonly keysRef: RefObject<((event: React.KeyboardEvent) => void) | undefined>;
  readonly onPopup: (popup: Popup | undefined) => void;
  /** Called when the reader opens a result. */
  readonly onLeave: () => void;
}

interface Answer {
  readonly query: string;
  /** Undefined when the search failed. */
  readonly found: SearchResult | undefined;
}

/** The search results, as a list below the search box. */
export function Found({ query, entered, open, list, keysRef, onPopup, onLeave }: FoundProps) {
  const { baseUrl } = useDocusaurusContext().siteConfig;
  const history = useHistory();
  const [answer, setAnswer] = useState<Answer>({ query: '', found: { hits: [] } });
  const [at, setAt] = useState(0);
  const hits = (query && answer.found?.hits) || [];
  const option = (index: number) => `${list}${index}`;

  function go(hit: SearchHit) {
    history.push(baseUrl + hit.path.slice(1));
    onLeave();
  }

  useEffect(() => void prepare(baseUrl).catch(() => {}), [baseUrl]);
  useEffect(() => {
    if (!query) return;
    let stale = false;
    prepare(baseUrl)
      .then((find) => find(query))
      .catch(() => undefined)
      .then((found) => {
        if (stale) return;
        setAnswer({ query, found });
        setAt(0);
      });
    return () => {
      stale = true;
    };
  }, [baseUrl, query]);

  const isFresh = answer.query === query;
  useEffect(() => {
    if (entered && isFresh && hits[at]) go(hits[at]);
  });

  const active = hits.length > 0 ? option(at) : undefined;
  useEffect(() => {
    onPopup(active === undefined ? undefined : { active });
    if (active !== undefined) document.getElementById(active)?.scrollIntoView({ block: 'nearest' });
  }, [active, onPopup]);

  useEffect(() => {
    keysRef.current = (event) => {
      const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      if (step === undefined || hits.length === 0) return;
      event.preventDefault();
      setAt((at + step + hits.length) % hits.length);
    };
  });

  if (!open || !query) return null;
  return (
    <div className={styles.panel}>
      <p className={styles.sentence} role="status">
        {sentence(query, answer)}
      </p>
      {hits.length > 0 && (
        <ul id={list} className={styles.list} role="listbox" aria-label="Search results">
          {hits.map((hit, index) => (
            // The focus stays in the search box, which points at the active option.
            // oxlint-disable-next-line jsx-a11y/click-events-have-key-events
            <li
              key={hit.path}
              id={option(index)}
              className={styles.hit}
              role="option"
              aria-selected={index === at}
              onPointerMove={() => setAt(index)}
              onMouseDown={(event) => event.preventDefault()}
              onClick={() => go(hit)}
            >
              <span className={styles.title}>
                {hit.path.includes('#exercise-') && <span className={styles.kind}>Exercise </span>}
                {hit.asked && (
                  <span className={styles.asked}>
                    <mark>{hit.asked}</mark>: see{' '}
                  </span>
                )}
                <Marked hit={hit} text={hit.title} />
              </span>
              {hit.below && (
                <span className={styles.lesson}>
                  <Marked hit={hit} text={hit.below} />
                </span>
              )}
              <span className={styles.excerpt}>
                <Marked hit={hit} text={excerptOf(hit.text, hit.isMatch)} />
              </span>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

function sentence(query: string, { found, ...answer }: Answer): string {
  if (answer.query !== query && !found?.hits.length) return 'Searching…';
  if (!found) return 'The search index didn’t load. Check your connection and try again.';
  const count = found.hits.length;
  if (count === 0) return `No results for “${query}”. Try a shorter or different search term.`;
  const places = count === 1 ? '1 result' : `${count} results`;
  return found.correctedQuery ? `${places} for “${found.correctedQuery}”` : places;
}

const Marked = ({ hit, text }: { hit: SearchHit; text: string }) =>
  highlightMatches(text, hit.isMatch).map(({ text, marked }, nth) => (marked ? <mark key={nth}>{text}</mark> : text));
