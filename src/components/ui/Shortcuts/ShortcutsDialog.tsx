import { useEffect, useId, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { exerciseShortcuts, keyLabel, lessonShortcuts } from '../../../features/shortcuts/shortcuts.ts';
import { registeredShortcutActions } from './shortcut-target-registry.ts';
import { areSingleKeyShortcutsEnabled, setSingleKeyShortcutsEnabled } from './useSiteShortcuts.ts';
import { Button } from '../Button.tsx';
import { Checkbox } from '../Checkbox.tsx';
import styles from './Shortcuts.module.css';

const editorShortcuts = [
  { keys: ['Mod', 'Enter'], joined: '+', description: 'Run the example, or check the exercise' },
  { keys: ['Esc', 'Tab'], joined: 'then', description: 'Leave the editor' },
  { keys: ['Mod', 'Z'], joined: '+', description: 'Undo' },
  { keys: ['Mod', 'F'], joined: '+', description: 'Find and replace in the file' },
  {
    keys: ['F8', 'Shift F8'],
    joined: 'or',
    description: 'Go to the next or previous problem',
  },
  {
    keys: ['F6'],
    joined: '+',
    description: 'Switch between an exercise’s editor and its results',
  },
  { keys: ['F2'], joined: '+', description: 'Show the type at the cursor' },
  { keys: ['F12'], joined: '+', description: 'Go to definition' },
  { keys: ['Ctrl', 'Space'], joined: '+', description: 'Show completions' },
] as const;

/** A dialog that lists all shortcuts. When it closes, the focus returns to where it was. */
export default function ShortcutsDialog({ onClose }: { onClose: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  // A text selection that ends outside the dialog also fires a click there.
  const wasPressedOutside = useRef(false);
  const title = useId();
  const [on, setOn] = useState(areSingleKeyShortcutsEnabled);
  useEffect(() => void dialog.current?.showModal(), []);
  const close = () => dialog.current?.close();

  return createPortal(
    // A click outside the dialog closes it; for the keyboard, the browser provides Esc.
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions
    <dialog
      ref={dialog}
      className={styles.help}
      aria-labelledby={title}
      onClose={onClose}
      onPointerDown={(event) => (wasPressedOutside.current = event.target === dialog.current)}
      onClick={(event) => wasPressedOutside.current && event.target === dialog.current && close()}
    >
      <div className={styles.inside}>
        <header>
          <h2 id={title}>Keyboard shortcuts</h2>
          <Button onClick={close}>Close</Button>
        </header>
        <h3>In an editor</h3>
        <dl>
          {editorShortcuts.map(({ keys, joined, description }) => (
            <Row key={description} keys={keys} joined={joined} description={description} />
          ))}
        </dl>
        <h3>Outside an editor</h3>
        <dl data-off={!on || undefined}>
          {(registeredShortcutActions() ? exerciseShortcuts : lessonShortcuts).map(
            ({ id, keys, description }) => (
              <Row key={id} keys={keys} joined="then" description={description} />
            ),
          )}
        </dl>
        <Checkbox
          className={styles.switch}
          checked={on}
          onChange={(on) => {
            setOn(on);
            setSingleKeyShortcutsEnabled(on);
          }}
        >
          Enable single-key shortcuts
        </Checkbox>
        <p className={styles.aside}>
          These shortcuts are inactive while you type. Turn them off if you use voice control, or if they
          conflict with another program.
        </p>
      </div>
    </dialog>,
    document.body,
  );
}

function Row({
  keys,
  joined,
  description,
}: {
  keys: readonly string[];
  joined: string;
  description: string;
}) {
  const { platform } = navigator;
  return (
    <div>
      <dt>{description}</dt>
      <dd>
        {keys.map((key, index) => (
          <span key={key}>
            {index > 0 && <span className={styles.joined}> {joined} </span>}
            <kbd>{keyLabel(key, platform)}</kbd>
          </span>
        ))}
      </dd>
    </div>
  );
}
