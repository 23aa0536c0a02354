import type { StateMachine } from '../voting/index.ts';
import type { NodeId } from '../../sim/index.ts';
import type { AdminCommand } from './types.ts';

/**
 * A command for the state machine that the course's clusters replicate: a map from keys to numbers. Commands
 * are strings, so that scenarios and diagrams can show them unchanged.
 */
export type KeyValueCommand =
  | `get ${string}`
  | `set ${string} ${number}`
  /** A missing value counts as 0. If the command is applied twice, the value shows it. */
  | `add ${string} ${number}`
  /** Compare and set: stores the second number only if the current value equals the first. */
  | `cas ${string} ${number} ${number}`;

export type KeyValues = Readonly<Record<string, number>>;

/** The value of the key after the command, or null if it has none. A `cas` returns whether it succeeded. */
export type KeyValueOutput = number | null | boolean;

export const keyValueStore: StateMachine<KeyValues, KeyValueCommand, KeyValueOutput> = {
  initial: {},
  apply(values, command) {
    const [verb, key, first, second] = command.split(' ') as [string, string, string?, string?];
    const value = Object.hasOwn(values, key) ? values[key]! : null;
    const put = (next: number, output: KeyValueOutput) => ({ state: { ...values, [key]: next }, output });
    switch (verb) {
      case 'set':
        return put(Number(first), Number(first));
      case 'add':
        return put((value ?? 0) + Number(first), (value ?? 0) + Number(first));
      case 'cas':
        return value === Number(first) ? put(Number(second), true) : { state: values, output: false };
      default:
        return { state: values, output: value };
    }
  },
};

/**
 * Whether a command is read-only. It then needs no log entry, if the server confirms that it's still the
 * leader.
 */
export const isRead = (command: KeyValueCommand): boolean => command.startsWith('get ');

export const keyOf = (command: KeyValueCommand): string => command.split(' ')[1]!;

const key = '[a-z]\\w*';
const number = '-?\\d{1,9}';
const commandPattern = new RegExp(
  `^(?:get ${key}|(?:set|add) ${key} ${number}|cas ${key} ${number} ${number})$`,
);
export const isKeyValueCommand = (text: string): text is KeyValueCommand => commandPattern.test(text);
const node = '([A-Za-z]\\w*)';

const adminCommands: readonly [pattern: RegExp, read: (server: NodeId) => AdminCommand][] = [
  [new RegExp(`^add ${node}$`), (server) => ({ kind: 'add-server', server })],
  [new RegExp(`^remove ${node}$`), (server) => ({ kind: 'remove-server', server })],
  [new RegExp(`^transfer to ${node}$`), (server) => ({ kind: 'transfer-leadership', server })],
  [/^snapshot$/, () => ({ kind: 'take-snapshot' })],
];

/**
 * Parses a client command or an admin command.
 *
 * @throws Error that lists the valid forms, if the text is neither
 */
export function readCommand(text: string): KeyValueCommand | AdminCommand {
  if (isKeyValueCommand(text)) return text;
  for (const [pattern, build] of adminCommands) {
    const match = pattern.exec(text);
    if (match) return build(match[1]!);
  }
  throw new Error(
    'Write: set x 1, get x, add x 1, or: cas x 1 2. An administrator writes: add n4, remove n2, transfer to n2, or: snapshot',
  );
}
