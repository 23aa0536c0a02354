import { templates } from './templates.ts';

export interface Question {
  readonly question: string;
  /** What the template has, and the answer if there is none. */
  readonly usual: string;
}

const questions = {
  start: { question: 'Which command starts your service?', usual: 'node server.js' },
  cwd: { question: 'In which folder, as seen from here?', usual: '.' },
  behind: {
    question:
      'Which variables have the addresses of its test database and of Redis? A “-” if there are none, or if it keeps its data in a file.',
    usual: 'DATABASE_URL=postgres://me@127.0.0.1:5432/shop_test',
  },
  pay: {
    question: 'Which path takes payments? Write {account} where it has the account.',
    usual: '/payments',
  },
  balance: { question: 'Which path tells the balance of {account}?', usual: '/accounts/{account}' },
  instances: {
    question: 'How many instances of it run at the same time? A “1” if there is never a second.',
    usual: '2 or more',
  },
} satisfies Record<string, Question>;

/** Asks six questions, and returns the description of a service with the answers in it. */
export async function describeService(ask: (question: Question) => Promise<string>): Promise<string> {
  const start = await ask(questions.start);
  const cwd = await ask(questions.cwd);
  const behind = await ask(questions.behind);
  const pay = await askPath(ask, questions.pay);
  const balance = await askPath(ask, questions.balance);
  const instances = await ask(questions.instances);
  const servers = (/^\w+=/.test(behind) ? behind : `DATABASE_URL=${behind}`)
    .split(/ +(?=[A-Z]\w*=)/)
    .map((each) => each.replace(/^(\w+)=(.*)$/, (_, name, address) => `${name}: ${inCode(address)}`));
  const parts: readonly (readonly [old: string, now: string])[] = [
    [`'node server.js'`, inCode(start)],
    [
      `{ DATABASE_URL: 'postgres://me@127.0.0.1:5432/shop_test' }`,
      behind === '-' ? '{}' : `{ ${servers.join(', ')} }`,
    ],
    // First: a payment may go to the same path.
    ['${url}/accounts/${account}', inPath(balance)],
    ['${url}/payments', inPath(pay)],
    ...(cwd === '.' ? [] : [[`\n\n  // A test`, `\n  cwd: ${inCode(cwd)},\n\n  // A test`] as const]),
    ...(instances === '1' ? [[onlyOne, '  instances: 1,'] as const] : []),
  ];
  return parts.reduce((text, [old, now]) => text.replace(old, () => now), templates['header.mjs']!);
}

/** Asks again until the answer is a path. */
async function askPath(
  ask: (question: Question) => Promise<string>,
  { question, usual }: Question,
): Promise<string> {
  const read = async (text: string) => (await ask({ question: text, usual })).replace(/^[A-Z]+ +(?=\/)/, '');
  let answer = await read(question);
  while (!/^\/\S*$/.test(answer)) {
    const wrong = `“${answer}” is not a path. Leave out host and body, as in /accounts/{account}/payments.`;
    answer = await read(`${wrong}\n${question}`);
  }
  return answer;
}

const onlyOne = '  // If the service never runs twice at the same time: instances: 1,';

const inCode = (text: string): string => `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;

/** Many write the place of the account as `{id}`, `:id` or `<id>`. */
const inPath = (path: string): string => `\${url}${path.replaceAll(/\{\w+\}|<[\w:]+>|:\w+/g, '${account}')}`;
