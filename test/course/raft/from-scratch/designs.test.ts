/** Runs the cases of `raft/from-scratch` on three designs and their bugs, without the cost of the grader. */
import { describe, expect, it } from 'vitest';
import { historyOfFailure } from '../../../../src/grading/verdict/fold-history.ts';
import { gradeSubmissions } from '../../../../src/grading/cli/grade.ts';
import { readText } from '../../../../src/lib/node/read-text.ts';
import { repoRoot } from '../../../../src/lib/node/repo-root.ts';
import { buildSequence } from '../../../../src/figures/sequence/build-sequence.ts';
import { excerptOf } from '../../../../src/figures/sequence/excerpt.ts';
import { indexTrace } from '../../../../src/figures/trace-index.ts';
import { readTrace, runToCompletion } from '../../../../src/sim/index.ts';
import {
  compareWithReference,
  descriptionOf,
  reportFailedCase,
  runHostedCase,
  runSolution,
  shrinkFailedCase,
} from '../../../../src/systems/harness/index.ts';
import type { ServerClass } from '../../../../src/systems/raft/from-scratch/host.ts';
import { evaluateSolution } from '../../simulate-solution.ts';
import { RaftServer as PullServer } from './pull.ts';
import { sourceOf, type Edit } from './source-of.ts';
import { RaftServer as TunedServer } from './tuned.ts';

const exercise = 'raft/from-scratch';
const suite = readText(`${repoRoot}/test/exercises/${exercise}/suite.test.ts`);
const cases = [...suite.matchAll(/\bit\(\s*'(.*?)',.*?withSeeds\((\d+)/gs)].map(
  ({ 1: title, 2: seeds, index }) => ({
    title: title!,
    seeds: Number(seeds),
    hasSnapshots: index > suite.indexOf('Milestone 4'),
  }),
);

/** The failures in the suite's own seeds, for the cases whose titles include `part`. */
const failuresOf = (Server: ServerClass, part = '') =>
  cases
    .filter(({ title }) => title.includes(part))
    .flatMap(({ title, seeds, hasSnapshots }) =>
      Array.from(
        { length: seeds },
        (_, at) => runHostedCase(() => Server, title, at + 1, hasSnapshots) ?? [],
      ).flat(),
    );

const load = async (design: string, ...edits: readonly Edit[]) =>
  (await evaluateSolution(sourceOf(design, ...edits)))['RaftServer'] as ServerClass;

// exercises.test.ts grades the third design, which is the reference.
it.each([
  ['pull', PullServer],
  ['tuned', TunedServer],
])('accepts the design %s', (_, Server) => {
  expect(failuresOf(Server).map(({ error }) => error.message)).toEqual([]);
});

const saveEntries = 'if (entries.length > 0) this.save();';
const isNewSnapshot = 'snapshot.index > this.commitIndex';
const saveState = "this.host.save('state', { term, votedFor, snapshot, log });";
const acknowledgesFirst: Edit = [saveEntries, 'this.ack(from, true, index); $&'];
const resendsNothing: Edit[] = [
  ['const entries = ', '$& this.isIdle ? [] : '],
  ["if (name === 'heartbeat') {", '$& this.isIdle = true;'],
  ['this.log.push({', 'this.isIdle = false; $&'],
];

it.each<[design: string, bug: string, caughtBy: string, ...Edit[]]>([
  ['plain', 'acknowledges before saving', 'between two calls', acknowledgesFirst],
  ['plain', 'counts duplicate votes', 'duplicated votes', ['add(from)', 'add(from + this.votes.size)']],
  [
    'plain',
    'commits by counting old entries',
    'take turns',
    ['if (this.termAt(n) !== this.term) break;', ''],
  ],
  [
    'tuned',
    'confirms a read with one follower',
    'only a minority',
    ["this.agreed(this.round, 'round')", 'Math.max(...Object.values(this.links).map((link) => link.round))'],
  ],
  [
    'plain',
    'stays a candidate when its term has a leader',
    'while nothing fails',
    ['return this.ack(from, false, 0);', "$& if (this.role === 'candidate') return;"],
  ],
  [
    'plain',
    'acknowledges its whole log',
    'has diverged',
    ['from, true, index', 'from, true, this.lastIndex'],
  ],
  ['plain', 'takes half for a majority', 'in half', ['2 * count >', '2 * count >=']],
  ['plain', 'installs any snapshot', 'arrives late', [isNewSnapshot, 'true']],
  [
    'plain',
    'installs an applied snapshot',
    'not compacted',
    [isNewSnapshot, 'snapshot.index > this.snapshot.index'],
  ],
  [
    'plain',
    'reads locally',
    'stale read',
    [
      'this.log.push({',
      "if (request.command.startsWith('get ')) return this.host.respond(request, this.host.read(request)); $&",
    ],
  ],
  ['plain', 'never compacts', 'growing', ['this.host.snapshotEvery', 'Infinity']],
  ['plain', 'has no election restriction', 'bare majority', [' && isCurrent', '']],
  [
    'plain',
    'saves its snapshot separately',
    'takes a snapshot',
    ["host.load('state')", "$&, host.load('snapshot')"],
    [
      saveState,
      "this.host.save('state', { term, votedFor, log }); this.host.save('snapshot', { snapshot });",
    ],
  ],
  [
    'plain',
    'counts old acknowledgments',
    'elected again',
    ["'leader' || term !== this.term) return;", "'leader') return; index = Math.min(index, this.lastIndex);"],
  ],
  ['plain', 'counts old votes', 'duplicated votes', ['term !== this.term || !granted', '!granted']],
  [
    'plain',
    'truncates on an old message',
    'old messages',
    [saveEntries, 'this.log.length = Math.max(index, this.commitIndex) - this.snapshot.index; this.save();'],
  ],
  ['plain', 'doesn’t save its vote', 'voters restart', ["'state', { term, votedFor,", "'state', { term,"]],
  ['pull', 'doesn’t save its vote', 'voters restart', ['this.promise(term, from)', 'this.vote = from']],
  ['tuned', 'commits by counting old entries', 'take turns', [' && at >= this.opening', '']],
  [
    'tuned',
    'sends before saving',
    'between two calls',
    ['private flush() {', '$& for (const [to, packet] of this.outbox.splice(0)) this.io.send(to, packet);'],
  ],
  [
    'tuned',
    'confirms a read with an earlier round',
    'earlier acknowledgment',
    ['round: ++this.round', 'round: this.round++'],
  ],
  [
    'tuned',
    'doesn’t save an installed snapshot',
    'no entry follows',
    [/this.dirty.add\('store'\);(?=\s+this.io.restore)/, ''],
  ],
  [
    'tuned',
    'gives a snapshot the current term',
    'earlier term’s entries',
    ['this.epochAt(this.done)!', 'this.ballot.epoch'],
  ],
  ['plain', 'sends entries only after a request', 'resends lost', ...resendsNothing],
  [
    'plain',
    'keeps the entries after a conflict',
    'replaces entries',
    [/this.log.length = (.*);\s+this.log.push\(entry\)/, 'this.log[$1] = entry'],
  ],
  [
    'plain',
    'clears its log before it saves a received snapshot',
    'follow a snapshot',
    ['this.compact(snapshot);', 'const { log } = this; this.log = []; this.save(); this.log = log; $&'],
  ],
  [
    'plain',
    'ignores an applied snapshot',
    'needs a snapshot',
    [/this.restore\(\);\s+\}(?=\s+this.ack)/, '$& else return;'],
  ],
  [
    'plain',
    'acknowledges its whole log for a snapshot',
    'diverges after',
    ['true, snapshot.index', 'true, this.lastIndex'],
  ],
  [
    'plain',
    'ignores entries that it has',
    'resends lost',
    [
      'let index = prev;',
      'if (entries[0] && this.termAt(prev + entries.length) === entries.at(-1).term) return; $&',
    ],
  ],
  [
    'plain',
    'clears its vote when check-quorum deposes it',
    'long after',
    ['const known = ', 'this.heardAt = Date.now(); $&'],
    [
      "if (this.role === 'leader') return;",
      "if (this.role === 'leader' && !(this.heardAt > Date.now() - 150)) { this.role = 'follower'; this.votedFor = null; return; } $&",
    ],
  ],
  [
    'tuned',
    'clears its vote when it follows again',
    'long after',
    ['[this.mode, this.chief, this.quiet] =', "if (this.mode !== 'idle') this.cast(p.epoch, ''); $&"],
  ],
  [
    'tuned',
    'keeps its reads when it steps down',
    'follows, and then leads',
    ['this.inbox, this.reads] =', 'this.inbox] ='],
  ],
  [
    'tuned',
    'ignores a pre-vote of another term',
    'whatever their terms',
    ['if (p.epoch < this.ballot.epoch)', "if (p.t === 'poll' && p.epoch !== this.ballot.epoch) return; $&"],
  ],
])('rejects %s in several seeds if it %s', async (design, _, caughtBy, ...edits) => {
  expect(failuresOf(await load(design, ...edits), caughtBy).length).toBeGreaterThan(1);
});

// Few seeds show this, because the candidate must not time out before its voter has reached the next term.
it('rejects plain if it votes in an earlier term', async () => {
  const Server = await load(
    'plain',
    ['term === this.term && isFree', 'isFree'],
    ['term: this.term, granted', 'term: granted ? term : this.term, granted'],
  );
  expect(failuresOf(Server, 'voters restart')).not.toEqual([]);
});

describe('a report', () => {
  async function reportOf(part: string, ...edits: readonly Edit[]) {
    const RaftServer = await load('plain', ...edits);
    const failed = failuresOf(RaftServer, part)[0]!;
    const shrunk = runToCompletion(shrinkFailedCase(() => RaftServer, failed));
    expect(shrunk.scenario.script.length).toBeLessThan(failed.scenario.script.length);
    const report = reportFailedCase(() => RaftServer, shrunk, String);
    const { checkResult, trace } = runSolution(exercise, { RaftServer }, report.scenario);
    expect(report.message, 'The link shows the same failure').toContain(
      checkResult.kind === 'violated' && checkResult.message,
    );
    const { steps = [], keySteps = [] } = historyOfFailure(report.steps, report.message);
    const inView = keySteps.map((at) => steps[at]).join('\n');
    for (const step of steps.filter((step) => /the network is|crashes|restarts/.test(step)))
      expect(inView, 'Folding keeps every fault').toContain(step);
    return { ...report, trace, inView };
  }

  it('names the lost save, and replays with Math.random() and with logging', async () => {
    const random: Edit = ['150, 300', '150 + Math.random() * 150'];
    const quiet = await reportOf('between two calls', acknowledgesFirst, random);
    expect(quiet.inView).toMatch(/the crash comes before n\d saves state/);
    expect(quiet.message).toMatch(/At the end, n3 .* timers \[(election|heartbeat).* votedFor=.*$/);
    const { scenario, formatTrace, trace } = await reportOf('between two calls', acknowledgesFirst, random, [
      saveState,
      "console.log('time', Date.now()); $&",
    ]);
    expect(scenario).toBe(quiet.scenario);
    for (const line of [
      /^(\d+)ms +n\d logs: time \1$/m,
      'sets timer election',
      'sends to n2',
      'now has role=leader',
    ])
      expect(formatTrace()).toMatch(line);
    const diagram = JSON.stringify(buildSequence(readTrace(trace), descriptionOf(exercise)).rows);
    expect(diagram).toContain('kind=RequestVoteReply term=1 granted=true');
    expect(diagram).not.toContain('"role":"follower"');
  });

  it('shrinks a stall, and folds its repetitions', async () => {
    const { message, formatTrace } = await reportOf('was disconnected', ['if (!ok) {', '$& return;']);
    expect(message).toMatch(/^With seed \d+: .* have been connected since/);
    expect(formatTrace()).toMatch(/steps until \d+ms are left out/);
    expect(formatTrace().split('\n').length).toBeLessThan(1_500);
  });

  it('draws a stall’s repetitions as one row', async () => {
    const { trace } = await reportOf('was disconnected', ['2 * count >', 'this.commitIndex < 2 && $&']);
    const rowsOf = (showsAll: boolean) =>
      excerptOf(indexTrace(readTrace(trace)), descriptionOf(exercise), { showsAll }).sequence.rows;
    expect(rowsOf(false).filter(({ caption }) => caption.includes('without progress'))).toHaveLength(1);
    expect(rowsOf(false).length).toBeLessThan(rowsOf(true).length / 5);
  });

  const grade = async (text: string) =>
    (await gradeSubmissions([{ exercise, text, seed: 1 }], repoRoot))[0]!.verdict;

  it('has the seed and the message of an endless loop', async () => {
    const { tests } = await grade(sourceOf('plain', ['const known =', 'while (true); $&']));
    const { steps, calls } = tests.find(({ failure }) => failure)!.failure!;
    expect(steps![0]).toMatch(/^With seed 1: n\d threw while handling the message/);
    expect(calls![0]!.name).toBe('onMessage');
  });

  it('counts a half-written server as started, and shows what it logged', async () => {
    const text = sourceOf(
      'plain',
      [/^/, "import { unfinished } from '#course/unfinished';"],
      ['const isFree', "console.log('hello'); unfinished('vote'); $&"],
    );
    const { outcome, tests } = await grade(text);
    expect(outcome).toBe('in-progress');
    expect(tests[1]!.printed!.join()).toContain('logs: hello');
  });

  it('counts the rest of a failed milestone, and skips the later ones', async () => {
    const { tests } = await grade(sourceOf('plain', ['2 * count >', '2 * count >=']));
    expect(tests.map(({ state }) => state[0]).join('')).toMatch(/^p+fp+n+$/);
  });

  it('has the line and the stack of an exception', async () => {
    const text = sourceOf('plain', ['1]?.term', '1]!.term']);
    const [graded] = await gradeSubmissions([{ exercise, text, seed: 1 }], repoRoot);
    const { line, testMessage } = graded!.verdict.tests.find(({ failure }) => failure)!.failure!;
    expect(text.split('\n')[line! - 1]).toContain('1]!.term');
    expect(testMessage).toContain(`Stack: termAt (line ${line}), called from append (line`);
  });
});

it('measures more messages for a server that sends each one twice', async () => {
  const [, messages] = compareWithReference(await load('plain', ['this.host.send(to, message);', '$& $&']));
  const [own, reference] = messages!.match(/\d+\.\d/g)!.map(Number);
  expect(own).toBeGreaterThan(2 * reference!);
});
