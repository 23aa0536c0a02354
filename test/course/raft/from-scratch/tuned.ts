// One 10 ms tick, pre-vote, check-quorum, a no-op, batches of four, pipelining, eager commit
// announcements, ReadIndex, two disk keys, and an outbox that is sent after saving.
import type { ClientRequest, Host } from '#course/raft-server';

type Slot = [epoch: number, op: ClientRequest | null];
type Packet = { t: string; epoch: number; to: string; image: string; slots?: Slot[] } & Record<
  'at' | 'atEpoch' | 'end' | 'endEpoch' | 'round' | 'stable',
  number
>;

export class RaftServer {
  private mode = 'idle';
  private ballot = { epoch: 0, choice: '' };
  private store = { base: 0, baseEpoch: 0, image: '', slots: [] as Slot[] };
  private dirty = new Set<'ballot' | 'store'>();
  private outbox: [string, object][] = [];
  private chief: string | null = null;
  private quiet = 0;
  private ticks = 0;
  private stable = 0;
  private done = 0;
  private round = 0;
  private opening = 0;
  private ayes: Record<string, true> = {};
  private links: Record<
    string,
    { sent: number; has: number; round: number; heard: number; probing: boolean }
  > = {};
  private inbox: ClientRequest[] = [];
  private reads: { op: ClientRequest; round: number; at: number }[] = [];

  private io: Host;
  constructor(io: Host) {
    this.io = io;
    this.ballot = io.load('ballot') ?? this.ballot;
    this.store = io.load('store') ?? this.store;
    if (this.store.image) io.restore(this.store.image);
    this.stable = this.done = this.store.base;
    io.setTimer('tick', 10);
    this.snooze();
  }

  status = () => ({ term: this.ballot.epoch, isLeader: this.mode === 'chief' });
  private snooze = () => this.io.setTimer('patience', 200, 400);
  private end = () => this.store.base + this.store.slots.length;
  private epochAt = (at: number) =>
    at === this.store.base ? this.store.baseEpoch : this.store.slots[at - this.store.base - 1]?.[0];
  private post = (to: string, t: string, rest: object = {}) =>
    void this.outbox.push([to, { t, epoch: this.ballot.epoch, ...rest }]);
  private agreed = (own: number, of: 'has' | 'round' | 'heard') =>
    [own, ...Object.values(this.links).map((link) => link[of])].sort((a, b) => b - a)[
      (this.io.peers.length + 1) >> 1
    ]!;

  onTimer(name: string) {
    if (name === 'patience') {
      this.snooze();
      if (this.mode !== 'chief') this.campaign('poll');
    } else {
      this.io.setTimer('tick', 10);
      this.ticks++;
      this.quiet++;
      if (this.mode === 'chief') this.lead();
    }
    this.flush();
  }

  onRequest(op: ClientRequest) {
    if (this.mode !== 'chief') return this.io.redirect(op, this.chief);
    if (!op.command.startsWith('get ')) return void this.inbox.push(op);
    this.reads.push({ op, round: ++this.round, at: Math.max(this.stable, this.opening) });
    this.pushAll();
    this.flush();
  }

  onMessage(from: string, packet: Packet) {
    this.handle(from, packet);
    this.flush();
  }

  private lead() {
    if (this.ticks - this.agreed(this.ticks, 'heard') > 40) return this.retire();
    const batch = this.inbox.splice(0);
    for (const op of batch) this.add([this.ballot.epoch, op]);
    if (batch.length > 0 || this.ticks % 4 === 0) this.pushAll();
  }

  private retire() {
    [this.mode, this.chief, this.inbox, this.reads] = ['idle', null, [], []];
  }

  private cast(epoch: number, choice: string) {
    this.ballot = { epoch, choice };
    this.dirty.add('ballot');
  }

  private add(slot: Slot) {
    this.store.slots.push(slot);
    this.dirty.add('store');
  }

  private campaign(mode: 'poll' | 'elect') {
    [this.mode, this.chief, this.ayes] = [mode, null, { [this.io.id]: true }];
    if (mode === 'elect') this.cast(this.ballot.epoch + 1, this.io.id);
    this.snooze();
    for (const peer of this.io.peers)
      this.post(peer, mode, { end: this.end(), endEpoch: this.epochAt(this.end()) });
  }

  private handle(from: string, p: Packet) {
    if (p.epoch < this.ballot.epoch) return p.t === 'stale' ? undefined : this.post(from, 'stale');
    if (p.epoch > this.ballot.epoch) {
      this.cast(p.epoch, '');
      this.retire();
    }
    if (p.t === 'poll' || p.t === 'elect') {
      const mine = this.epochAt(this.end())!;
      if (p.endEpoch < mine || (p.endEpoch === mine && p.end < this.end())) return;
      if (p.t === 'poll' && (this.mode === 'chief' || (this.chief && this.quiet < 15))) return;
      if (p.t === 'elect') {
        if (this.ballot.choice && this.ballot.choice !== from) return;
        this.cast(p.epoch, from);
        this.snooze();
      }
      this.post(from, 'aye', { to: p.t });
    } else if (p.t === 'aye' && p.to === this.mode) {
      this.ayes[from] = true;
      if (Object.keys(this.ayes).length <= (this.io.peers.length + 1) / 2) return;
      if (this.mode === 'poll') return this.campaign('elect');
      this.mode = 'chief';
      for (const peer of this.io.peers)
        this.links[peer] = { sent: this.end(), has: 0, round: 0, heard: this.ticks, probing: false };
      this.add([p.epoch, null]);
      this.opening = this.end();
      this.pushAll();
    } else if (p.t === 'push' || p.t === 'image') {
      [this.mode, this.chief, this.quiet] = ['idle', from, 0];
      this.snooze();
      this.follow(from, p);
    } else if (this.mode === 'chief' && (p.t === 'have' || p.t === 'gap')) {
      const link = this.links[from]!;
      link.heard = this.ticks;
      link.round = Math.max(link.round, p.round);
      if (p.t === 'gap') {
        if (link.probing && p.at >= link.sent) return;
        [link.sent, link.probing] = [Math.max(link.has, p.at), true];
        return this.push(from);
      }
      link.has = Math.max(link.has, p.at);
      [link.sent, link.probing] = [Math.max(link.sent, link.has), false];
      const at = this.agreed(this.end(), 'has');
      if (at > this.stable && at >= this.opening) {
        this.stable = at;
        this.pushAll();
      } else if (link.sent < this.end()) this.push(from);
    }
  }

  private follow(from: string, p: Packet) {
    const { round } = p;
    const fits = p.at <= this.stable || this.epochAt(p.at) === p.atEpoch;
    if (p.t === 'image' && !fits) {
      this.store = { base: p.at, baseEpoch: p.atEpoch, image: p.image, slots: [] };
      this.dirty.add('store');
      this.io.restore(p.image);
      this.stable = this.done = p.at;
    } else if (!fits)
      return this.post(from, 'gap', { round, at: p.at > this.end() ? this.end() : this.stable });
    let { at } = p;
    for (const slot of p.slots ?? []) {
      if (++at <= this.stable || this.epochAt(at) === slot[0]) continue;
      this.store.slots.splice(at - this.store.base - 1);
      this.add(slot);
    }
    this.stable = Math.max(this.stable, Math.min(at, p.stable));
    this.post(from, 'have', { round, at });
  }

  private pushAll() {
    for (const peer of this.io.peers) this.push(peer);
  }

  private push(to: string) {
    const link = this.links[to]!;
    const { base, image } = this.store;
    const at = Math.max(link.sent, base);
    const head = { at, atEpoch: this.epochAt(at), stable: this.stable, round: this.round };
    const slots = link.sent < base ? [] : this.store.slots.slice(at - base, at - base + 4);
    if (link.sent < base) this.post(to, 'image', { ...head, image });
    else this.post(to, 'push', { ...head, slots });
    if (!link.probing) link.sent = at + slots.length;
  }

  private flush() {
    for (const key of ['ballot', 'store'] as const) if (this.dirty.delete(key)) this.io.save(key, this[key]);
    for (const [to, packet] of this.outbox.splice(0)) this.io.send(to, packet);
    while (this.done < this.stable) {
      const [, op] = this.store.slots[this.done - this.store.base]!;
      const result = this.io.apply(++this.done, op);
      if (op && this.mode === 'chief') this.io.respond(op, result);
    }
    while (
      this.reads[0] &&
      this.reads[0].at <= this.done &&
      this.reads[0].round <= this.agreed(this.round, 'round')
    ) {
      const { op } = this.reads.shift()!;
      this.io.respond(op, this.io.read(op));
    }
    if (this.done - this.store.base < this.io.snapshotEvery) return;
    const slots = this.store.slots.slice(this.done - this.store.base);
    this.store = { base: this.done, baseEpoch: this.epochAt(this.done)!, image: this.io.snapshot(), slots };
    this.dirty.add('store');
  }
}
