import {
  Fragment,
  Suspense,
  useCallback,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
} from 'react';
import { flushSync } from 'react-dom';
import { normalizeShortcutKey } from '../../../features/shortcuts/normalize-shortcut-key.ts';
import type { EditorProps } from '../Editor.tsx';
import { lazyComponent } from '../../ui/lazyComponent.ts';
import { scrollToLines } from './editablePlaceholder.ts';
import { onPrint } from './onPrint.ts';
import { StaticCode } from './StaticCode.tsx';
import styles from './code.module.css';

const Editor = lazyComponent(() => import(/* webpackChunkName: "lockstep-editor" */ '../Editor.tsx'));

const PrintedCode = lazyComponent(() => import(/* webpackChunkName: "lockstep-print" */ './PrintedCode.tsx'));

interface CodeAreaProps extends Omit<EditorProps, 'placeholder' | 'onReady'> {
  /** True once the editor can load. Edits are saved from then on. */
  readonly editing: boolean;
  /** Finds the 1-based lines that are in view when the code opens. */
  readonly findOpeningLines?: (text: string) => { readonly from: number; readonly to: number } | undefined;
  /**
   * Saves immediately.
   *
   * @returns a status message for the reader
   */
  readonly onSave: () => string;
}

/**
 * Shows editable, server-rendered code, and replaces it with the editor once that has loaded. The editor
 * stays invisible until it has measured its line height, so that the layout doesn't jump.
 */
export function CodeArea({ editing, findOpeningLines, onSave, ...editor }: CodeAreaProps) {
  const [ready, setReady] = useState(false);
  const [inPlace, setInPlace] = useState(false);
  const placeholder = useRef<HTMLElement>(null);
  // Put the editor on top before it takes the focus: when neither has the focus, a phone hides its keyboard.
  const onReady = useCallback((takeOver: () => void) => {
    flushSync(() => setInPlace(true));
    takeOver();
    setReady(true);
  }, []);
  const [saved, setSaved] = useState<{ readonly message: string; readonly time: number }>();
  const [printing, setPrinting] = useState(false);
  useEffect(
    () =>
      onPrint(
        () => setPrinting(true),
        () => setPrinting(false),
      ),
    [],
  );
  const { files, active, version } = editor;
  const shown = printing ? Object.keys(files) : [active];

  // The editor takes over the placeholder's scroll position.
  useLayoutEffect(() => {
    const code = placeholder.current;
    const lines = findOpeningLines?.(files[active]!);
    if (code && lines && document.activeElement !== code) scrollToLines(code, lines.from, lines.to);
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- for the starter code, and again when saved code replaces it
  }, [version]);

  function onChange(path: string, code: string) {
    setSaved(undefined);
    editor.onChange(path, code);
  }
  function onKeyDown(event: KeyboardEvent) {
    if (!isSave(event)) return;
    event.preventDefault(); // otherwise the browser would save the page
    setSaved({ message: onSave(), time: event.timeStamp });
  }
  return (
    // Handles keys from any focused descendant: the placeholder, the editor or one of its popups.
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions
    <div className={styles.area} onKeyDown={onKeyDown}>
      {ready && (
        <Suspense>
          <PrintedCode files={files} active={active} />
        </Suspense>
      )}
      {!ready &&
        shown.map((path) => (
          <Fragment key={path}>
            {printing && <p className={styles.file}>{path.slice(1)}</p>}
            <StaticCode
              code={files[path]!}
              label={path.slice(1)}
              folds={path === active && !printing ? editor.folds : undefined}
              wrapsLines={editor.wrapsLines}
              lineToEdit={editor.findLineToEdit?.(files[path]!)}
              editable={
                path === active
                  ? {
                      element: placeholder,
                      version,
                      onType: editing ? (code) => onChange(path, code) : undefined,
                    }
                  : undefined
              }
            />
          </Fragment>
        ))}
      {editing && (
        <Suspense>
          <div className={styles.editor} data-in-place={inPlace || undefined}>
            <Editor {...editor} onChange={onChange} placeholder={placeholder} onReady={onReady} />
          </div>
        </Suspense>
      )}
      {/* The text stays until the next key, so that a braille display has time to show it. */}
      <div className={saved && styles.status} aria-live="polite">
        {saved && <span key={saved.time}>{saved.message}</span>}
      </div>
    </div>
  );
}

/** Ctrl+S, or Cmd+S, on a keyboard of any script. */
function isSave(event: KeyboardEvent): boolean {
  const { ctrlKey, metaKey, altKey, shiftKey } = event;
  if (!(ctrlKey || metaKey) || altKey || shiftKey) return false;
  return normalizeShortcutKey(event).toLowerCase() === 's';
}
