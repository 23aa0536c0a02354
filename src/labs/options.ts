import { readArguments } from '../lib/node/arguments.ts';
import { kills, type Kill } from './report.ts';
import type { Plan } from './run.ts';

export interface Options extends Plan {
  /** Undefined if no engine was named. */
  readonly engine: string | undefined;
  /** Whether the bank of the last chapter runs, instead of the bank account. */
  readonly capstone: boolean;
  /** Whether the files of the servers stay after the run. */
  readonly keep: boolean;
  /** How long each sync of the leader takes, in milliseconds, if its disk is slowed instead of a kill. */
  readonly slowDisk: number | undefined;
}

export const labCommand = {
  usage: [
    ['npm run lab', 'lists the engines'],
    [
      'npm run lab -- nats',
      'runs your bank account on three real servers, and kills the leader halfway through',
    ],
    ['npm run lab -- mine', 'tests your own service for duplicate payments'],
  ],
  options: {
    capstone: { type: 'boolean', default: false, about: 'runs the capstone bank instead' },
    commands: { type: 'string', default: '10000', takes: '1000', about: 'the number of commands to send' },
    kill: {
      type: 'string',
      default: 'leader',
      takes: 'majority',
      about: `what to kill: ${kills.join(', ')}`,
    },
    times: { type: 'string', default: '1', takes: '3', about: 'the number of kills' },
    keep: { type: 'boolean', default: false, about: 'keeps the servers’ files' },
    'slow-disk': {
      type: 'string',
      takes: '900',
      about:
        'delays each of the leader’s disk syncs by this many milliseconds, and kills nothing (etcd on Linux)',
    },
  },
} as const;

/** Reads the command line. @throws Error with a sentence that says what to write */
export function readOptions(words: readonly string[], engines: readonly string[]): Options {
  const { values, positionals } = readArguments(labCommand, words);
  const [engine, ...more] = positionals.map((name) => name.toLowerCase());
  if (engine !== undefined && !engines.includes(engine))
    throw new Error(`There is no lab “${engine}”. Choose one of ${engines.join(', ')}.`);
  if (more.length > 0)
    throw new Error(`A lab runs one engine at a time. For example: npm run lab -- ${engine}`);
  const { kill } = values;
  if (!isKill(kill)) throw new Error(`--kill takes one of ${kills.join(', ')}, not “${kill}”.`);
  const times = wholeNumber('times', values.times, 1, 20);
  const slowDisk = values['slow-disk'];
  if (slowDisk !== undefined && engine !== 'etcd')
    throw new Error(
      'Only the etcd lab supports --slow-disk. For example: npm run lab -- etcd --slow-disk 900',
    );
  return {
    engine,
    kill,
    times,
    commands: wholeNumber('commands', values.commands, 500 * (times + 1), 100_000),
    capstone: values.capstone,
    keep: values.keep,
    slowDisk: slowDisk === undefined ? undefined : wholeNumber('slow-disk', slowDisk, 1, 10_000),
  };
}

const isKill = (word: string): word is Kill => (kills as readonly string[]).includes(word);

function wholeNumber(option: string, word: string, least: number, most: number): number {
  const value = Number(word);
  if (/^\d+$/.test(word) && value >= least && value <= most) return value;
  throw new Error(`--${option} takes a whole number from ${least} to ${most}, not “${word}”.`);
}
