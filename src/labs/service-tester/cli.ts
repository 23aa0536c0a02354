import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { helpOf, readArguments } from '../../lib/node/arguments.ts';
import { columns, printLine, printStatus, warn } from '../../lib/node/terminal.ts';
import { experiments } from './experiments.ts';
import { templates } from './templates.ts';
import { describeService, type Question } from './init-wizard.ts';
import { junitOf } from './reports.ts';
import { testService } from './test-service.ts';

/** How this was called. */
export interface Call {
  /** What stands before the options, such as `npm run lab -- mine`. */
  readonly command: string;
  /** Of a description that this writes: `ts` only where TypeScript can run. */
  readonly extension: 'ts' | 'mjs';
}

const names = experiments.flatMap(({ name, isRefund }) => (isRefund ? [] : [name]));

const mineCommand = ({ command, extension }: Call) =>
  ({
    usage: [
      [command, `tests the service described in mine.${extension}, or helps you create that file`],
      [`${command} wallet/mine.${extension}`, 'tests the service described in another file'],
    ],
    options: {
      sample: {
        type: 'boolean',
        default: false,
        about: 'creates a small wallet service with bugs, to try the tester on',
      },
      example: {
        type: 'string',
        takes: 'provider',
        about: `creates an example description for you to edit: ${examples.join(', ')}`,
      },
      only: {
        type: 'string',
        takes: 'cut',
        about: `runs one experiment (${names.join(', ')}), or one injection point, as in cut:7`,
      },
      all: { type: 'boolean', default: false, about: 'continues after finding the first bug' },
      junit: { type: 'string', takes: 'mine.xml', about: 'also writes the result as JUnit XML' },
      json: { type: 'string', takes: 'mine.json', about: 'also writes the result as JSON' },
      artifacts: {
        type: 'string',
        takes: 'out',
        about: 'a folder for the service’s log and the timeline',
      },
      minutes: { type: 'string', default: '10', takes: '20', about: 'the time limit, in minutes' },
      unguarded: {
        type: 'boolean',
        default: false,
        about: 'runs even if this system can’t block the service’s connections to other servers',
      },
    },
  }) as const;

/** The id of a payment is in a header or in the body, or a payment provider is called. */
const examples = ['header', 'body', 'provider'];

/**
 * Does what the command line says.
 *
 * @returns the exit code: 0 if everything was tried and nothing was found, 1 if the service has a fault, 2 if the lab could
 * not test it, and 3 if nothing was found, but not everything was tried
 */
export async function mine(words: readonly string[], call: Call): Promise<number> {
  const command = mineCommand(call);
  if (words.includes('--help') || words.includes('-h')) {
    console.log(helpOf(command, columns()));
    return 0;
  }
  try {
    const { values, positionals } = readArguments(command, words);
    if (values.sample) return writeSample(call);
    const [file = `mine.${call.extension}`, ...more] = positionals;
    if (more.length > 0) throw new Error('The lab tests the service of one file at a time.');
    if (values.example !== undefined) return writeExample(values.example, file, call);
    if (positionals.length === 0 && !existsSync(file))
      return write(file, await describeService(askInTerminal), call);
    const minutes = Number(values.minutes);
    if (!(minutes > 0)) throw new Error(`--minutes takes a number, such as 10, not “${values.minutes}”.`);
    const screen = {
      say(text: string) {
        printStatus('');
        console.log(text);
      },
      sayNow: printStatus,
    };
    const { only, all, unguarded } = values;
    const repeat = `${call.command} ${file}${unguarded ? ' --unguarded' : ''}`;
    const plan = { only, all, minutes, unguarded, artifacts: values.artifacts };
    const result = await testService(file, plan, repeat, screen).catch((error: Error) => error);
    if (values.junit) writeReport(values.junit, junitOf(result, file));
    if (values.json) {
      const data = result instanceof Error ? { error: result.message } : result;
      writeReport(values.json, `${JSON.stringify(data, null, 2)}\n`);
    }
    if (result instanceof Error) throw result;
    return { right: 0, faulty: 1, untested: 3 }[result.ending];
  } catch (error) {
    warn((error as Error).message);
    return 2;
  }
}

function writeReport(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

function writeSample({ command, extension }: Call): number {
  if (existsSync('wallet')) throw new Error('There is a folder “wallet” already. Rename it, or delete it.');
  mkdirSync('wallet');
  writeFileSync('wallet/wallet.mjs', templates['wallet/wallet.mjs']!);
  writeFileSync(`wallet/mine.${extension}`, templates['wallet/mine.mjs']!);
  printLine(
    `wallet/wallet.mjs is a small service with faults. Test it, and correct it until nothing is found:`,
  );
  printLine(`  ${command} wallet/mine.${extension}`);
  return 0;
}

function writeExample(name: string, file: string, call: Call): number {
  if (!examples.includes(name))
    throw new Error(`There is no example “${name}”. Choose one of ${examples.join(', ')}.`);
  return write(file, templates[`${name}.mjs`]!, call);
}

function write(file: string, text: string, { command }: Call): number {
  if (existsSync(file)) throw new Error(`There is a file ${file} already. Write another name at the end.`);
  writeFileSync(file, text);
  printLine(`${file} describes your service. Read it, correct it, and start the test:\n  ${command} ${file}`);
  return 0;
}

/** Without a terminal, nobody answers. */
async function askInTerminal({ question, usual }: Question): Promise<string> {
  if (!process.stdin.isTTY) return usual;
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await terminal.question(`${question}\n  [${usual}] `);
  terminal.close();
  return answer.trim() || usual;
}
