import { useEffect, useState, type RefObject } from 'react';
import { useHistory } from '@docusaurus/router';
import useDocusaurusContext from '@docusaurus/useDocusaurusContext';
import { loadErrorAdvice } from '../../../features/progress/local-server-info.ts';
import { excerptAroundMatch, highlightMatches } from '../../../features/search/search-excerpt.ts';
import type { SearchResult, SearchHit } from '../../../features/search/search.ts';
import { loadSearch } from './loadSearch.ts';
import styles from './SearchResults.module.css';

export interface SearchResultsProps {
  readonly query: string;
  /** Enter was pressed, perhaps before the results arrived: the active result opens as soon as there is one. */
  readonly entered: boolean;
  readonly open: boolean;
  /** The id for the list. */
  readonly list: string;
  /** Receives the function that handles the other keys pressed in the search box. */
  readonly keysRef: RefObject<((event: React.KeyboardEvent) => void) | undefined>;
  /** Receives the ID of the option that Enter would open, or undefined if there are no results. */
  readonly onActive: (option: string | undefined) => void;
  /** Called when the reader opens a result. */
  readonly onLeave: () => void;
}

interface SearchResponse {
  readonly query: string;
  /** Undefined when the search failed. */
  readonly found: SearchResult | undefined;
}

/** The search results, as a list below the search box. */
export default function SearchResults({
  query,
  entered,
  open,
  list,
  keysRef,
  onActive,
  onLeave,
}: SearchResultsProps) {
  const { baseUrl } = useDocusaurusContext().siteConfig;
  const history = useHistory();
  const [response, setResponse] = useState<SearchResponse>({ query: '', found: { hits: [] } });
  const [activeIndex, setActiveIndex] = useState(0);
  const hits = (query && response.found?.hits) || [];
  const option = (index: number) => `${list}${index}`;
  const urlOf = (hit: SearchHit) => baseUrl + hit.path.slice(1);

  function go(hit: SearchHit) {
    history.push(urlOf(hit));
    onLeave();
  }

  useEffect(() => void loadSearch(baseUrl).catch(() => {}), [baseUrl]);
  useEffect(() => {
    if (!query) return;
    let stale = false;
    loadSearch(baseUrl)
      .then((find) => find(query))
      .catch(() => undefined)
      .then((found) => {
        if (stale) return;
        setResponse({ query, found });
        setActiveIndex(0);
      });
    return () => {
      stale = true;
    };
  }, [baseUrl, query]);

  const isFresh = response.query === query;
  useEffect(() => {
    if (entered && isFresh && hits[activeIndex]) go(hits[activeIndex]);
  });

  const active = hits.length > 0 ? option(activeIndex) : undefined;
  useEffect(() => {
    onActive(active);
    if (active !== undefined) document.getElementById(active)?.scrollIntoView({ block: 'nearest' });
  }, [active, onActive]);

  useEffect(() => {
    keysRef.current = (event) => {
      const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      if (step === undefined || hits.length === 0) return;
      event.preventDefault();
      setActiveIndex((activeIndex + step + hits.length) % hits.length);
    };
  });

  if (!open || !query) return null;
  return (
    <div className={styles.panel}>
      <p className={styles.sentence} role="status">
        {statusMessage(query, response)}
      </p>
      {hits.length > 0 && (
        <div id={list} className={styles.list} role="listbox" aria-label="Search results">
          {hits.map((hit, index) => (
            // The focus stays in the search box, which points at the active option.
            <a
              key={hit.path}
              href={urlOf(hit)}
              tabIndex={-1}
              id={option(index)}
              className={styles.hit}
              role="option"
              aria-selected={index === activeIndex}
              onPointerMove={() => setActiveIndex(index)}
              onMouseDown={(event) => event.preventDefault()}
              onClick={(event) => {
                // The browser opens a new tab or window.
                if (event.ctrlKey || event.metaKey || event.shiftKey) return;
                event.preventDefault();
                go(hit);
              }}
            >
              <span className={styles.title}>
                {hit.path.includes('#exercise-') && <span className={styles.kind}>Exercise </span>}
                {hit.synonym && (
                  <span className={styles.asked}>
                    <mark>{hit.synonym}</mark>: see{' '}
                  </span>
                )}
                <Highlighted hit={hit} text={hit.title} />
              </span>
              {hit.lessonTitle && (
                <span className={styles.lesson}>
                  <Highlighted hit={hit} text={hit.lessonTitle} />
                </span>
              )}
              <span className={styles.excerpt}>
                <Highlighted hit={hit} text={excerptAroundMatch(hit.text, hit.isMatch)} />
              </span>
            </a>
          ))}
        </div>
      )}
    </div>
  );
}

function statusMessage(query: string, { found, ...response }: SearchResponse): string {
  if (response.query !== query && !found?.hits.length) return 'Searching…';
  if (!found) return `The search index didn’t load. ${loadErrorAdvice()}`;
  const count = found.hits.length;
  if (count === 0) return `No results for “${query}”. Try a shorter or different search term.`;
  const countLabel = count === 1 ? '1 result' : `${count} results`;
  return found.correctedQuery ? `${countLabel} for “${found.correctedQuery}”` : countLabel;
}

const Highlighted = ({ hit, text }: { hit: SearchHit; text: string }) =>
  highlightMatches(text, hit.isMatch).map(({ text, marked }, index) =>
    marked ? <mark key={index}>{text}</mark> : text,
  );
