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
  | 'next-failure'
  | 'previous-failure'
  | 'next-exercise'
  | 'lesson';

export interface Shortcut {
  readonly id: ShortcutId;
  /** Pressed one after the other. All but the arrows are characters, so a reader can switch them off (WCAG 2.1.4). */
  readonly keys: readonly string[];
  readonly words: string;
}

const everywhere: readonly Shortcut[] = [
  { id: 'progress', keys: ['g', 'p'], words: 'Go to your progress' },
  { id: 'home', keys: ['g', 'h'], words: 'Go to the home page' },
  { id: 'help', keys: ['?'], words: 'Show keyboard shortcuts' },
];

export const shortcuts: readonly Shortcut[] = [
  { id: 'next', keys: ['n'], words: 'Go to the next lesson' },
  { id: 'previous', keys: ['p'], words: 'Go to the previous lesson' },
  { id: 'exercise', keys: ['e'], words: 'Go to this lesson’s exercise' },
  ...everywhere,
];

/** Available on the page of an exercise. */
export const exerciseShortcuts: readonly Shortcut[] = [
  { id: 'editor', keys: ['e'], words: 'Go to the editor' },
  { id: 'task', keys: ['t'], words: 'Go to the task' },
  { id: 'results', keys: ['r'], words: 'Go to the test result' },
  { id: 'next-failure', keys: ['j'], words: 'Show the next failure' },
  { id: 'previous-failure', keys: ['k'], words: 'Show the previous failure' },
  { id: 'hint', keys: ['h'], words: 'Get a hint' },
  { id: 'history', keys: ['v'], words: 'Open the history' },
  { id: 'next-exercise', keys: ['n'], words: 'Go to the next exercise or lesson' },
  { id: 'lesson', keys: ['l'], words: 'Go back to the lesson' },
  ...everywhere,
];

export interface Press {
  readonly key: string;
  /** Milliseconds, on any clock. */
  readonly at: number;
}

/** How long the second key of a shortcut may take, in milliseconds. */
const PATIENCE = 1_500;

/** Recognises a shortcut by its keys, pressed one after the other. */
export function createMatcher(shortcuts: readonly Shortcut[]): (press: Press) => ShortcutId | undefined {
  let begun: readonly Press[] = [];
  return (press) => {
    const last = begun.at(-1);
    const pressed = [...(last && press.at - last.at <= PATIENCE ? begun : []), press];
    const keys = (presses: readonly Press[]) => presses.map(({ key }) => key).join(' ');
    for (const recent of [pressed, [press]]) {
      const match = shortcuts.find((shortcut) => shortcut.keys.join(' ') === keys(recent));
      begun = match
        ? []
        : shortcuts.some(({ keys: all }) => `${all.join(' ')} `.startsWith(`${keys(recent)} `))
          ? recent
          : [];
      if (match || begun.length > 0) return match?.id;
    }
    return undefined;
  };
}

/** The name of a key on this platform’s keyboards: `Mod` is Command on Apple’s, and Ctrl elsewhere. */
export function keyInWords(key: string, platform: string): string {
  const names: Readonly<Record<string, string>> = {
    Mod: /mac|iphone|ipad/i.test(platform) ? 'Command' : 'Ctrl',
    ArrowLeft: '←',
    ArrowRight: '→',
  };
  return names[key] ?? (key.length === 1 ? key.toUpperCase() : key);
}
