// Followers fetch, and the leader has no nextIndex. One class per role, messages as tuples,
// one disk key per entry, and a saved commit index that the constructor replays.
import type { ClientRequest, Host } from '#course/raft-server';

type Item = { term: number; request: ClientRequest | null };

class Journal {
  bounds: { first: number; firstTerm: number; last: number; commit: number; state: string };
  items = new Map<number, Item>();
  applied: number;
  readonly host: Host;
  constructor(host: Host) {
    this.host = host;
    this.bounds = host.load('bounds') ?? { first: 0, firstTerm: 0, last: 0, commit: 0, state: '' };
    for (let i = this.bounds.first + 1; i <= this.bounds.last; i++) this.items.set(i, host.load(`e${i}`)!);
    if (this.bounds.state) host.restore(this.bounds.state);
    this.applied = this.bounds.first;
    this.commit(this.bounds.commit);
  }
  term(i = this.bounds.last) {
    return i === this.bounds.first ? this.bounds.firstTerm : this.items.get(i)?.term;
  }
  move(change: Partial<Journal['bounds']>) {
    this.host.save('bounds', Object.assign(this.bounds, change));
    for (const i of this.items.keys())
      if ((i <= this.bounds.first || i > this.bounds.last) && this.items.delete(i))
        this.host.save(`e${i}`, null);
  }
  put(i: number, item: Item) {
    if (i <= this.bounds.first || this.term(i) === item.term) return;
    if (i <= this.bounds.last) this.move({ last: i - 1 });
    this.host.save(`e${i}`, item);
    this.items.set(i, item);
    this.move({ last: i });
  }
  commit(upTo: number, responds = false) {
    if (upTo > this.bounds.commit) this.move({ commit: upTo });
    while (this.applied < upTo) {
      const { request } = this.items.get(++this.applied)!;
      const result = this.host.apply(this.applied, request);
      if (responds && request) this.host.respond(request, result);
    }
    if (this.applied >= this.bounds.first + this.host.snapshotEvery)
      this.move({ first: this.applied, firstTerm: this.term(this.applied)!, state: this.host.snapshot() });
  }
}

class Follower {
  /** The log is known to equal this term's leader's up to here. */
  verified: number;
  readonly s: RaftServer;
  readonly leader: string | null;
  constructor(s: RaftServer, leader: string | null) {
    this.s = s;
    this.leader = leader;
    this.verified = s.journal.applied;
    this.pulse();
  }
  pulse() {
    if (this.leader) this.s.tell(this.leader, 'fetch', this.verified);
  }
  records(_: string, after: number, items: Item[], commit: number) {
    this.s.wait();
    // This can answer a fetch from before a restart, which is still true of the disk.
    items.forEach((item, k) => this.s.journal.put(after + k + 1, item));
    this.advance(after + items.length, commit);
  }
  checkpoint(_: string, first: number, firstTerm: number, state: string) {
    const { journal, host } = this.s;
    this.s.wait();
    if (first > journal.applied && journal.term(first) !== firstTerm) {
      journal.move({ first, firstTerm, state, last: first, commit: first });
      host.restore(state);
      journal.applied = first;
    }
    this.advance(first, first);
  }
  advance(to: number, commit: number) {
    this.s.journal.commit(Math.min(commit, to));
    if (to <= this.verified) return;
    this.verified = to;
    this.pulse();
  }
}

class Candidate {
  backers = new Set<string>();
  readonly s: RaftServer;
  constructor(s: RaftServer) {
    this.s = s;
    this.pulse();
  }
  pulse() {
    const { journal, host } = this.s;
    for (const peer of host.peers)
      if (!this.backers.has(peer)) this.s.tell(peer, 'stand', journal.term(), journal.bounds.last);
  }
  back(from: string) {
    if (this.backers.add(from).size + 1 >= this.s.quorum) this.s.role = new Leader(this.s);
  }
}

class Leader {
  fetched = new Map<string, number>();
  recent = new Set<string>();
  readonly s: RaftServer;
  constructor(s: RaftServer) {
    this.s = s;
    this.propose(null);
    this.pulse();
  }
  propose(request: ClientRequest | null) {
    this.s.journal.put(this.s.journal.bounds.last + 1, { term: this.s.term, request });
  }
  pulse() {
    for (const peer of this.s.host.peers) if (!this.recent.delete(peer)) this.s.tell(peer, 'begin');
  }
  fetch(from: string, after: number) {
    const { journal, quorum, term } = this.s;
    this.recent.add(from);
    this.fetched.set(from, Math.max(after, this.fetched.get(from) ?? 0));
    const mark = [...this.fetched.values()].sort((a, b) => b - a)[quorum - 2] ?? 0;
    if (journal.term(mark) === term) journal.commit(mark, true);
    const { first, firstTerm, state, last, commit } = journal.bounds;
    if (after < first) return this.s.tell(from, 'checkpoint', first, firstTerm, state);
    this.s.tell(
      from,
      'records',
      after,
      Array.from({ length: last - after }, (_, k) => journal.items.get(after + k + 1)),
      commit,
    );
  }
}

export class RaftServer {
  term: number;
  vote: string | null;
  quorum: number;
  role: Follower | Candidate | Leader;
  journal: Journal;
  readonly host: Host;
  constructor(host: Host) {
    this.host = host;
    [this.term, this.vote] = host.load<[number, string | null]>('vote') ?? [0, null];
    this.quorum = Math.floor((host.peers.length + 1) / 2) + 1;
    this.journal = new Journal(host);
    this.role = new Follower(this, null);
    host.setTimer('pulse', 30);
    this.wait();
  }
  wait() {
    this.host.setTimer('silence', 250, 500);
  }
  tell(to: string, verb: string, ...rest: unknown[]) {
    this.host.send(to, [verb, this.term, ...rest]);
  }
  promise(term: number, vote: string | null) {
    this.host.save('vote', ([this.term, this.vote] = [term, vote]));
  }
  status() {
    return { term: this.term, isLeader: this.role instanceof Leader };
  }
  onTimer(name: string) {
    if (name === 'pulse') {
      this.host.setTimer('pulse', 30);
      return this.role.pulse();
    }
    this.wait();
    if (this.role instanceof Leader) return;
    this.promise(this.term + 1, this.host.id);
    this.role = new Candidate(this);
  }
  onRequest(request: ClientRequest) {
    if (this.role instanceof Leader) this.role.propose(request);
    else this.host.redirect(request, (this.role as Follower).leader ?? null);
  }
  onMessage(from: string, [verb, term, ...rest]: [string, number, number, number]) {
    if (term < this.term) return this.tell(from, 'fenced');
    if (term > this.term) {
      this.promise(term, null);
      this.role = new Follower(this, null);
    }
    if (verb === 'begin') {
      this.wait();
      if ((this.role as Follower).leader !== from) this.role = new Follower(this, from);
    } else if (verb === 'stand') {
      const lead = rest[0] - this.journal.term()! || rest[1] - this.journal.bounds.last;
      if (lead < 0 || (this.vote ?? from) !== from) return;
      this.promise(term, from);
      this.wait();
      this.tell(from, 'back');
    } else (this.role as unknown as Record<string, (...values: unknown[]) => void>)[verb]?.(from, ...rest);
  }
}
