/** Runs `npm run lab -- raft --from-scratch` on real processes. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { Readable } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { runCheckedLoad, type LoadFault } from '../../../../src/labs/from-scratch/checked-load.ts';
import { withOwnCluster } from '../../../../src/labs/from-scratch/cluster.ts';
import { runPrompt } from '../../../../src/labs/from-scratch/prompt.ts';
import type { RaftServers } from '../../../../src/labs/raft-server/servers.ts';
import { readText } from '../../../../src/lib/node/read-text.ts';
import { sourceOf } from './source-of.ts';

type Use = (cluster: RaftServers, print: (line: string) => void) => Promise<void>;

async function run(text: string, use: Use) {
  const folder = mkdtempSync(`${tmpdir()}/lockstep-lab-`);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const printed: string[] = [];
  const print = (line: string) => void printed.push(line);
  const options = { megabytes: 1, keep: false, folder, readOwn: () => text };
  const error = await withOwnCluster(options, print, (cluster) => use(cluster, print)).catch(String);
  expect(readdirSync(folder).filter((name) => name !== 'from-scratch')).toEqual([]);
  return { printed, error, logOf: (server: string) => readText(`${folder}/from-scratch/${server}.log`) };
}

/** By default, without a limit that a slow machine could reach. */
const load =
  (faults: readonly LoadFault[], stallMs = 600_000): Use =>
  (cluster, print) =>
    runCheckedLoad(cluster, faults, 500, print, stallMs);

async function expectToPass(design: string) {
  const { printed, error } = await run(sourceOf(design), load(['leader', 'follower', 'isolate', 'all']));
  expect(error).toBeUndefined();
  expect(printed.join('\n')).toMatch(
    /Failover: \d+ ms.*from the leader’s snapshot.*Isolated n\d.*Reconnected n\d.*99th percentile \d.*0 lost, linearizable/s,
  );
}

it('passes the reference', () => expectToPass('plain'));

it.each(['pull', 'tuned'])('passes the design %s', { tags: 'sampled' }, expectToPass);

it('says what a server that never saves has lost', async () => {
  const { printed, error } = await run(sourceOf('plain', [/this.host.save\(.*/, '']), load(['all']));
  expect(error).toMatch(/“add a 1” was acknowledged \d+ times, but a is \d+: \d+ lost/);
  expect(printed.join()).not.toMatch(/caught up|Every server has/);
});

it(
  'finds the lost write of a server that saves new entries only with a snapshot',
  { tags: 'sampled' },
  async () => {
    const text = sourceOf(
      'plain',
      // It survives the first kill of all servers, as such a server usually does.
      ["host.load('state'));", '$& this.hasRestarted = this.term > 0;'],
      [/(?<=request \}\);)\s+this.save\(\);/, 'if (!this.hasRestarted) this.save();'],
      ['if (entries.length > 0', '$& && !this.hasRestarted'],
      // The lab's last writes never coincide with a snapshot, however the run is timed.
      [
        'upTo - this.snapshot.index < this.host.snapshotEvery',
        "$& || this.log.at(-1)?.request?.command.startsWith('add ')",
      ],
    );
    expect((await run(text, load(['all']))).error).toMatch(/was acknowledged \d+ times, .*: \d+ lost/);
  },
);

it('rejects a deposed leader that serves reads from its own state', { tags: 'sampled' }, async () => {
  const text = sourceOf('plain', [
    'this.log.push({',
    "if (request.command.startsWith('get ')) return this.host.respond(request, this.host.read(request)); $&",
  ]);
  expect((await run(text, load(['isolate']))).error).toContain('failed the linearizability check');
});

it('doesn’t blame the disk of a follower that waits for a snapshot', { tags: 'sampled' }, async () => {
  const text = sourceOf(
    'plain',
    [
      /this.send\(peer, \{ kind: 'InstallSnapshot'.*/,
      "this.send(peer, { kind: 'InstallSnapshot', term, snapshot: { ...snapshot, index: 0 } });",
    ],
    // It restarts with nothing applied, whenever it was killed.
    ['this.host.save(', 'void ('],
  );
  const { error } = await run(text, load(['follower'], 3_000));
  expect(error).toContain('The cluster stalled');
  expect(error).not.toContain('has not recovered');
});

it('rejects reads from a stale cache', { tags: 'sampled' }, async () => {
  const text = sourceOf('plain', [
    'this.log.push({',
    "if (request.command === 'get a') return this.host.respond(request, (this.cache ??= this.host.read(request))); $&",
  ]);
  expect((await run(text, load([]))).error).toMatch(/failed the linearizability check. c\d’s “get a”/);
});

it('names the server and the line that threw, and keeps what it logged', { tags: 'sampled' }, async () => {
  const bug =
    "if (this.host.id === 'n2') { console.log({ a: 1 }); this.host.log('b'); throw new Error('oops'); }";
  const text = sourceOf('plain', ['const keeps', `${bug} $&`]);
  const line = text.split('\n').findIndex((each) => each.includes(bug)) + 1;
  const { error, logOf } = await run(text, load([]));
  expect(error).toMatch(new RegExp(`Server n2 .*from-scratch.ts:${line}: Error: oops`, 's'));
  expect(logOf('n2')).toMatch(/ \{a=1\}\n.* b\n.*oops/);
});

it('reports a stall with each server’s status', { tags: 'sampled' }, async () => {
  const { error } = await run(sourceOf('plain', ['2 * count >', '0 >']), load([], 500));
  expect(error).toMatch(/The cluster stalled.*n3: term \d+, applied 0/s);
});

it('never runs the reference in place of the learner’s server', async () => {
  expect((await run('', load([]))).error).toContain('You haven’t started');
});

it('executes the commands at the prompt, until the input ends', async () => {
  const session = [
    ['set x 5', /^5$/],
    [' add  x 1', /^6$/],
    ['set name alice', /a value is a whole number.*set x 5/],
    ['kill n4', /isn’t a command.*restart n1/s],
    ['heal', /No server is isolated/],
    ['isolate n1', /Isolated n1/],
    ['isolate n1', /already isolated/],
    ['set y 1', /^1$/],
    ['status', /n1: isolated[^y]*n2: .*y = 1/s],
    ['isolate n2', /Isolated n2/],
    ['get x', /Timed out.*Try: heal/s],
    ['heal', /Reconnected n1.* and n2/],
    ['get y', /^1$/],
    ['isolate n1', /Isolated n1/],
    ['restart n1', /n1 is already running/],
    ['kill all', /Killed n1.*n3/],
    ['kill leader', /no leader/],
    ['isolate n1', /n1 is down/],
    ['restart n1', /Restarted n1/],
    ['get x', /Timed out.*Only 1 of 3/s],
    ['restart n2', /Restarted n2/],
    ['get x', /^6$/],
    ['status', /x = 6.*n3: down/s],
  ] as const;
  const input = Readable.from(session.map(([line]) => `${line}\n`));
  const { printed, error } = await run(sourceOf('plain'), (cluster, print) =>
    runPrompt(cluster, input, print),
  );
  expect(error).toBeUndefined();
  expect(printed.slice(-session.length)).toEqual(session.map(([, reply]) => expect.stringMatching(reply)));
});
