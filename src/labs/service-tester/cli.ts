/** The service tester's command line: parses the options, creates config files, and writes the reports. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { formatHelp, parseCliArguments } from '../../lib/node/cli-arguments.ts';
import { terminalWidth, printLine, showStatusLine, printWarning } from '../../lib/node/terminal.ts';
import { experiments } from './experiments.ts';
import { templates } from './templates.ts';
import { runInitWizard, type WizardQuestion } from './init-wizard.ts';
import { toJUnit } from './json-junit-reports.ts';
import { testService } from './test-service.ts';

/** How the CLI was started: from the course's repository, or from the standalone package. */
export interface CliInvocation {
  /** The command without its options, such as `npm run lab -- mine`. */
  readonly command: string;
  /** The extension of the config files that it creates: `ts` only where TypeScript can run. */
  readonly extension: 'ts' | 'mjs';
}

const experimentNames = experiments.flatMap(({ name, isRefund }) => (isRefund ? [] : [name]));

const commandSpec = ({ command, extension }: CliInvocation) =>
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
        about: `creates an example config for you to edit: ${examples.join(', ')}`,
      },
      only: {
        type: 'string',
        takes: 'cut',
        about: `runs one experiment (${experimentNames.join(', ')}), or one of its scenarios, as in cut:7`,
      },
      all: { type: 'boolean', default: false, about: 'continues after finding the first bug' },
      junit: { type: 'string', takes: 'mine.xml', about: 'also writes the result as JUnit XML' },
      json: { type: 'string', takes: 'mine.json', about: 'also writes the result as JSON' },
      artifacts: {
        type: 'string',
        takes: 'out',
        about: 'a folder for the service’s log and the HTML report',
      },
      minutes: {
        type: 'string',
        default: '10',
        takes: '10',
        about: 'the time limit, in minutes (default: 10)',
      },
      unguarded: {
        type: 'boolean',
        default: false,
        about: 'runs even if this system can’t block the service’s connections to other servers',
      },
    },
  }) as const;

/**
 * Config templates: the idempotency key is in a header or in the body, or the service calls a payment
 * provider.
 */
const examples = ['header', 'body', 'provider'];

/**
 * Runs the CLI.
 *
 * @returns the exit code: 0 if everything was tested and passed, 1 if a bug was found, 2 if the service
 * couldn't be tested, and 3 if no bug was found but something wasn't tested
 */
export async function runServiceTesterCli(
  args: readonly string[],
  invocation: CliInvocation,
): Promise<number> {
  const command = commandSpec(invocation);
  if (args.includes('--help') || args.includes('-h')) {
    console.log(formatHelp(command, terminalWidth()));
    return 0;
  }
  try {
    const { values, positionals } = parseCliArguments(command, args);
    if (values.sample) return writeSample(invocation);
    const [file = `mine.${invocation.extension}`, ...more] = positionals;
    if (more.length > 0) throw new Error('Pass only one config file at a time.');
    if (values.example !== undefined) return writeExample(values.example, file, invocation);
    if (positionals.length === 0 && !existsSync(file))
      return writeConfig(file, await runInitWizard(askInTerminal), invocation);
    const minutes = Number(values.minutes);
    if (!(minutes > 0)) throw new Error(`--minutes takes a number, such as 10, not “${values.minutes}”.`);
    const output = {
      print(text: string) {
        showStatusLine('');
        console.log(text);
      },
      showStatus: showStatusLine,
    };
    const { only, all, unguarded } = values;
    const repeat = `${invocation.command} ${file}${unguarded ? ' --unguarded' : ''}`;
    const options = { only, all, minutes, unguarded, artifacts: values.artifacts };
    const result = await testService(file, options, repeat, output).catch((error: Error) => error);
    if (values.junit) writeReport(values.junit, toJUnit(result, file));
    if (values.json) {
      const data = result instanceof Error ? { status: 'error', error: result.message } : result;
      writeReport(values.json, `${JSON.stringify(data, null, 2)}\n`);
    }
    if (result instanceof Error) throw result;
    return { passed: 0, failed: 1, incomplete: 3 }[result.status];
  } catch (error) {
    printWarning((error as Error).message);
    return 2;
  }
}

function writeReport(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

function writeSample({ command, extension }: CliInvocation): number {
  if (existsSync('wallet')) throw new Error('A folder named “wallet” already exists. Rename or delete it.');
  mkdirSync('wallet');
  writeFileSync('wallet/wallet.mjs', templates['wallet/wallet.mjs']!);
  writeFileSync(`wallet/mine.${extension}`, templates['wallet/mine.mjs']!);
  printLine(
    `Created wallet/wallet.mjs, a small service with bugs. Test it, and fix it until the test passes:`,
  );
  printLine(`  ${command} wallet/mine.${extension}`);
  return 0;
}

function writeExample(name: string, file: string, invocation: CliInvocation): number {
  if (!examples.includes(name))
    throw new Error(`There’s no example “${name}”. Choose one of ${examples.join(', ')}.`);
  return writeConfig(file, templates[`${name}.mjs`]!, invocation);
}

function writeConfig(file: string, text: string, { command }: CliInvocation): number {
  if (existsSync(file)) throw new Error(`${file} already exists. Add another file name to the command.`);
  writeFileSync(file, text);
  printLine(`Created ${file}. Adapt it to your service, and then run the test:\n  ${command} ${file}`);
  return 0;
}

/** Returns the default if stdin isn't a terminal. */
async function askInTerminal({ question, defaultAnswer }: WizardQuestion): Promise<string> {
  if (!process.stdin.isTTY) return defaultAnswer;
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await terminal.question(`${question}\n  [${defaultAnswer}] `);
  terminal.close();
  return answer.trim() || defaultAnswer;
}
