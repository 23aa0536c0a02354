export type ShortcutId =
  | 'help'
  | 'next'
  | 'previous'
  | 'exercise'
  | 'progress'
  | 'home'
  | 'editor'
  | 'task'
  | 'results'
  | 'hint'
  | 'history'
  | 'next-exercise'
  | 'lesson';

export interface KeyboardShortcut {
  readonly id: ShortcutId;
  /**
   * Pressed in sequence. They're character keys, so the learner must be able to turn them off (WCAG 2.1.4).
   */
  readonly keys: readonly string[];
  readonly description: string;
}

const globalShortcuts: readonly KeyboardShortcut[] = [
  { id: 'progress', keys: ['g', 'p'], description: 'Go to your progress' },
  { id: 'home', keys: ['g', 'h'], description: 'Go to the home page' },
  { id: 'help', keys: ['?'], description: 'Show keyboard shortcuts' },
];

export const lessonShortcuts: readonly KeyboardShortcut[] = [
  { id: 'next', keys: ['n'], description: 'Go to the next lesson' },
  { id: 'previous', keys: ['p'], description: 'Go to the previous lesson' },
  { id: 'exercise', keys: ['e'], description: 'Go to this lesson’s exercise' },
  ...globalShortcuts,
];

/** Available on the page of an exercise. */
export const exerciseShortcuts: readonly KeyboardShortcut[] = [
  { id: 'editor', keys: ['e'], description: 'Go to the editor' },
  { id: 'task', keys: ['t'], description: 'Go to the task' },
  { id: 'results', keys: ['r'], description: 'Go to the test result' },
  { id: 'hint', keys: ['h'], description: 'Get a hint' },
  { id: 'history', keys: ['v'], description: 'Open the history' },
  { id: 'next-exercise', keys: ['n'], description: 'Go to the next exercise or lesson' },
  { id: 'lesson', keys: ['l'], description: 'Go back to the lesson' },
  ...globalShortcuts,
];

export interface TimedKeyPress {
  readonly key: string;
  /** Milliseconds, on any clock. */
  readonly at: number;
}

/** The longest wait for a shortcut's second key. */
const sequenceTimeoutMs = 1_500;

/** Returns a function that takes each key press and returns the shortcut that it completes, if any. */
export function createShortcutMatcher(
  shortcuts: readonly KeyboardShortcut[],
): (press: TimedKeyPress) => ShortcutId | undefined {
  let pending: readonly TimedKeyPress[] = [];
  return (press) => {
    const last = pending.at(-1);
    const pressed = [...(last && press.at - last.at <= sequenceTimeoutMs ? pending : []), press];
    const keys = (presses: readonly TimedKeyPress[]) => presses.map(({ key }) => key).join(' ');
    for (const recent of [pressed, [press]]) {
      const match = shortcuts.find((shortcut) => shortcut.keys.join(' ') === keys(recent));
      pending = match
        ? []
        : shortcuts.some(({ keys: shortcutKeys }) =>
              `${shortcutKeys.join(' ')} `.startsWith(`${keys(recent)} `),
            )
          ? recent
          : [];
      if (match || pending.length > 0) return match?.id;
    }
    return undefined;
  };
}

/** The label of a key on this platform: `Mod` is Command on Apple devices, and Ctrl elsewhere. */
export function keyLabel(key: string, platform: string): string {
  const names: Readonly<Record<string, string>> = {
    Mod: /mac|iphone|ipad/i.test(platform) ? 'Command' : 'Ctrl',
    ArrowLeft: '←',
    ArrowRight: '→',
  };
  return names[key] ?? (key.length === 1 ? key.toUpperCase() : key);
}
