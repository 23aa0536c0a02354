import { Suspense, useEffect, useId, useRef, useState } from 'react';
import { loadErrorAdvice } from '../../features/progress/local-server-info.ts';
import { normalizeShortcutKey } from '../../features/shortcuts/normalize-shortcut-key.ts';
import type { SearchResultsProps } from '../../components/ui/Search/SearchResults.tsx';
import { lazyComponent } from '../../components/ui/lazyComponent.ts';
import styles from './styles.module.css';

// Only the box itself is loaded with the page; the search engine and the list load when the box first gets the focus.
const SearchResults = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-search" */ '../../components/ui/Search/SearchResults.tsx'),
  Unavailable,
);

/**
 * The search box of the navbar: "/" or Ctrl+K focuses it, arrows and Enter open a result, Escape returns the focus.
 */
export default function SearchBar() {
  const input = useRef<HTMLInputElement>(null);
  const keysRef = useRef<SearchResultsProps['keysRef']['current']>(undefined);
  const [shouldLoad, setShouldLoad] = useState(false);
  const [query, setQuery] = useState('');
  const [entered, setEntered] = useState(false);
  const [open, setOpen] = useState(false);
  const [activeOption, setActiveOption] = useState<string>();
  const list = useId();

  useEffect(() => {
    // Include what was typed before React started.
    setQuery(input.current!.value);
    if (document.activeElement === input.current) {
      setShouldLoad(true);
      setOpen(true);
    }
    const focusOnShortcut = (event: KeyboardEvent) => {
      if (!isShortcut(event)) return;
      event.preventDefault();
      input.current?.focus();
      input.current?.select();
    };
    document.addEventListener('keydown', focusOnShortcut);
    return () => document.removeEventListener('keydown', focusOnShortcut);
  }, []);

  function updateQuery(query: string, isOpen: boolean) {
    setQuery(query);
    setEntered(false);
    setOpen(isOpen);
  }

  function leave() {
    input.current!.value = '';
    updateQuery('', false);
    input.current!.blur();
  }

  function keyDown(event: React.KeyboardEvent) {
    if (event.nativeEvent.isComposing) return;
    if (event.key === 'Enter') setEntered(true);
    else if (event.key !== 'Escape') keysRef.current?.(event);
    else if (open && query) setOpen(false);
    else leave();
    if (event.key === 'Escape') event.preventDefault(); // the browser would empty the box
  }

  return (
    <div role="search" className={styles.search}>
      <input
        ref={input}
        className={styles.input}
        type="search"
        role="combobox"
        aria-label="Search"
        aria-autocomplete="list"
        aria-expanded={open && activeOption !== undefined}
        aria-controls={open && activeOption ? list : undefined}
        aria-activedescendant={open ? activeOption : undefined}
        aria-keyshortcuts="/ Control+K Meta+K"
        placeholder="Search"
        autoComplete="off"
        spellCheck={false}
        enterKeyHint="go"
        onPointerEnter={() => setShouldLoad(true)}
        onFocus={() => {
          setShouldLoad(true);
          setOpen(true);
        }}
        onBlur={() => setOpen(false)}
        onChange={(event) => updateQuery(event.target.value, true)}
        onKeyDown={keyDown}
      />
      <kbd className={styles.shortcut} aria-hidden="true">
        /
      </kbd>
      {shouldLoad && (
        <Suspense>
          <SearchResults
            query={query.trim()}
            entered={entered}
            open={open}
            list={list}
            keysRef={keysRef}
            onActive={setActiveOption}
            onLeave={leave}
          />
        </Suspense>
      )}
    </div>
  );
}

/**
 * A slash while the reader is not typing, or Ctrl+K (on a Mac, where Ctrl+K deletes to the end of the line, Cmd+K).
 */
function isShortcut(event: KeyboardEvent): boolean {
  const { ctrlKey, metaKey, altKey, target } = event;
  const key = normalizeShortcutKey(event);
  const mac = /Mac|iP(hone|ad)/.test(navigator.platform);
  if (key.toLowerCase() === 'k') return !altKey && (mac ? metaKey && !ctrlKey : ctrlKey && !metaKey);
  const isTyping =
    target instanceof Element && target.closest('input, textarea, select, [contenteditable="true"]') !== null;
  return key === '/' && !ctrlKey && !metaKey && !altKey && !isTyping;
}

function Unavailable({ query, open }: SearchResultsProps) {
  return open && query ? (
    <p className={styles.unavailable} role="status">
      Search didn’t load. {loadErrorAdvice()}
    </p>
  ) : null;
}
