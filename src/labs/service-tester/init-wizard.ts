/** The setup wizard, which fills in a config template from the user's answers. */
import { templates } from './templates.ts';

export interface WizardQuestion {
  readonly question: string;
  /** The value in the template, which is used if the user enters nothing. */
  readonly defaultAnswer: string;
}

const questions = {
  start: { question: 'Which command starts your service?', defaultAnswer: 'node server.js' },
  cwd: { question: 'Which folder does it run in, relative to this one?', defaultAnswer: '.' },
  dependencies: {
    question:
      'Which environment variables hold the addresses of its test database and other dependencies? Enter “-” if there are none.',
    defaultAnswer: 'DATABASE_URL=postgres://me@127.0.0.1:5432/shop_test',
  },
  pay: {
    question: 'Which URL path accepts payments? Use {account} for the account ID.',
    defaultAnswer: '/payments',
  },
  balance: {
    question: 'Which URL path returns the balance of {account}?',
    defaultAnswer: '/accounts/{account}',
  },
  instances: {
    question: 'How many instances run at the same time? Enter “1” if there’s never a second one.',
    defaultAnswer: '2 or more',
  },
} satisfies Record<string, WizardQuestion>;

/** Asks six questions, and returns the source code of a config file. */
export async function runInitWizard(ask: (question: WizardQuestion) => Promise<string>): Promise<string> {
  const start = await ask(questions.start);
  const cwd = await ask(questions.cwd);
  const dependencies = await ask(questions.dependencies);
  const pay = await askPath(ask, questions.pay);
  const balance = await askPath(ask, questions.balance);
  const instances = await ask(questions.instances);
  const servers = (/^\w+=/.test(dependencies) ? dependencies : `DATABASE_URL=${dependencies}`)
    .split(/ +(?=[A-Z]\w*=)/)
    .map((entry) =>
      entry.replace(/^(\w+)=(.*)$/, (_, name, address) => `${name}: ${toStringLiteral(address)}`),
    );
  const replacements: readonly (readonly [old: string, now: string])[] = [
    [`'node server.js'`, toStringLiteral(start)],
    [
      `{ DATABASE_URL: 'postgres://me@127.0.0.1:5432/shop_test' }`,
      dependencies === '-' ? '{}' : `{ ${servers.join(', ')} }`,
    ],
    // Replaced first, because the payment path can be the same as this placeholder.
    ['${url}/accounts/${account}', toUrlTemplate(balance)],
    ['${url}/payments', toUrlTemplate(pay)],
    ...(cwd === '.'
      ? []
      : [
          [
            `\n\n  // The test servers`,
            `\n  cwd: ${toStringLiteral(cwd)},\n\n  // The test servers`,
          ] as const,
        ]),
    ...(instances === '1' ? [[singleInstanceComment, '  instances: 1,'] as const] : []),
  ];
  return replacements.reduce((text, [old, now]) => text.replace(old, () => now), templates['header.mjs']!);
}

/** Repeats the question until the answer is a URL path. */
async function askPath(
  ask: (question: WizardQuestion) => Promise<string>,
  { question, defaultAnswer }: WizardQuestion,
): Promise<string> {
  const read = async (text: string) =>
    (await ask({ question: text, defaultAnswer })).replace(/^[A-Z]+ +(?=\/)/, '');
  let answer = await read(question);
  while (!/^\/\S*$/.test(answer)) {
    const problem = `“${answer}” isn’t a path. Leave out the host and the body, as in /accounts/{account}/payments.`;
    answer = await read(`${problem}\n${question}`);
  }
  return answer;
}

const singleInstanceComment = '  // If the service never has a second instance: instances: 1,';

const toStringLiteral = (text: string): string => `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;

/** Turns a route into a template literal. Accepts `{id}`, `:id` and `<id>` as the account's placeholder. */
const toUrlTemplate = (path: string): string =>
  `\${url}${path.replaceAll(/\{\w+\}|<[\w:]+>|:\w+/g, '${account}')}`;
