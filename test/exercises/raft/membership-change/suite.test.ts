import { assertRequirement, clearHistory, failRequirement, recordStep, shortSequences } from '#suite';
import { assert, expect, it } from 'vitest';
import { nextConfiguration, type Entry } from '#exercise/raft/membership-change';

const namesOf = (servers: string) => servers.split(' ');
const list = (servers: readonly string[]) => `[${servers.join(', ')}]`;
const difference = (one: readonly string[], other: readonly string[]) =>
  [...new Set([...one, ...other])].filter((server) => one.includes(server) !== other.includes(server));

/** A majority of each configuration that share no server, if there are any. */
function disjointMajorities(one: readonly string[], other: readonly string[]) {
  const majority = (members: readonly string[], preferred: readonly string[]) =>
    preferred.slice(0, Math.floor(members.length / 2) + 1);
  const first = majority(one, [
    ...one.filter((server) => !other.includes(server)),
    ...one.filter((server) => other.includes(server)),
  ]);
  const second = majority(
    other,
    other.filter((server) => !first.includes(server)),
  );
  return second.length > other.length / 2 ? ([first.toSorted(), second] as const) : undefined;
}

/** n1, which leads term 1. By default, it has committed its no-op. */
function createLeader(initial: string, { hasCommitted = true } = {}) {
  const initialMembers = namesOf(initial);
  const log: Entry[] = [{ index: 1, term: 1 }];
  let members = initialMembers;
  let currentTerm = 1;
  let commitIndex = hasCommitted ? 1 : 0;
  clearHistory();
  recordStep(
    `n1 leads ${list(members)} in term 1, and ${hasCommitted ? 'has' : 'hasn’t'} committed entry 1, its no-op`,
  );

  function append(what: string, configuration?: string[]): void {
    log.push({ index: log.length + 1, term: currentTerm, ...(configuration && { members: configuration }) });
    members = configuration ?? members;
    recordStep(`Entry ${log.length}, in term ${currentTerm}: ${what}`);
  }
  function commit(index = log.length): void {
    commitIndex = index;
    recordStep(`commitIndex is now ${index}`);
  }
  function ask(wanted: string): string[] | null {
    const leader = structuredClone({ currentTerm, commitIndex, log, initialMembers });
    const names = namesOf(wanted);
    const before = JSON.stringify([leader, names]);
    const next = nextConfiguration(leader, names) ?? null;
    recordStep(`Lea wants ${list(namesOf(wanted))} → ${next ? list(next) : 'null'}`);
    assert(
      JSON.stringify([leader, names]) === before,
      `Your code modified ${names.join(' ') === wanted ? 'the leader’s own state' : 'Lea’s list'}, which the next call relies on. Copy an array before you call \`push\`, \`splice\`, \`sort\` or \`reverse\` on it.`,
    );
    return next && [...next];
  }
  /** The leader must append a configuration that is one server closer to `wanted`. */
  function step(wanted: string): void {
    const next = ask(wanted);
    if (!next)
      failRequirement(
        1,
        `Lea is still waiting for ${list(namesOf(wanted))}. The members are ${list(members)}, that configuration is committed, and so is an entry from this term.`,
      );
    const changed = difference(members, next);
    const split = changed.length > 1 && disjointMajorities(members, next);
    if (split)
      failRequirement(
        2,
        `Mia and Tom can both get seat 1: ${list(split[0])} is a majority of the old members, and ${list(split[1])} is a majority of the new ones. Each can elect a leader.`,
      );
    if (changed.length > 1)
      failRequirement(
        2,
        `Going from ${list(members)} to ${list(next)} changes ${changed.length} servers. Only a single-server change guarantees that the majorities overlap.`,
      );
    if (new Set(next).size < next.length)
      expect.fail(`${list(next)} names a server twice, so its vote would count twice.`);
    if (!difference(members, namesOf(wanted)).includes(changed[0]!))
      failRequirement(
        1,
        `Going from ${list(members)} to ${list(next)} gets Lea no closer to ${list(namesOf(wanted))}.`,
      );
    append(`members ${list(next)}`, next);
  }
  return {
    append,
    commit,
    ask,
    step,
    elect(term: number) {
      currentTerm = term;
      recordStep(`n1 wins term ${term}`);
      append('a no-op');
    },
    /** A leader commits older entries only together with one of its own. */
    commitNext() {
      const next = log.find(({ index, term }) => index > commitIndex && term === currentTerm);
      if (next) commit(next.index);
    },
    /** The leader must take a step if one is needed and allowed, and otherwise append nothing. */
    stepOrWait(wanted: string) {
      const isChanging = log.slice(commitIndex).some((entry) => entry.members);
      const isNewLeader = log[commitIndex - 1]?.term !== currentTerm;
      if (!isChanging && !isNewLeader && difference(members, namesOf(wanted)).length > 0) return step(wanted);
      const next = ask(wanted);
      if (!next) return;
      const appends = `The leader appends ${list(next)}`;
      assertRequirement(3, !isChanging, `${appends} before the change to ${list(members)} is committed.`);
      assertRequirement(
        4,
        !isNewLeader,
        `${appends} before it has committed any entry from term ${currentTerm}.`,
      );
      failRequirement(1, `${appends}, although the cluster already has the members that Lea wants.`);
    },
    /** Commits each step, until the members are the wanted ones. */
    reach(wanted: string) {
      while (difference(members, namesOf(wanted)).length > 0) {
        step(wanted);
        commit();
      }
      const next = ask(wanted);
      assertRequirement(
        1,
        !next,
        `The cluster already has the members that Lea wants, but the leader appends ${list(next ?? [])}.`,
      );
    },
  };
}

it(
  'adds a server, removes one, and then stops',
  {
    meta: {
      requirement: 1,
      hint: 'Who are the members now? Take them from the last configuration entry, and compare them with `wanted` in any order.',
    },
  },
  () => {
    const { reach } = createLeader('n1 n2 n3');
    reach('n3 n1 n2');
    reach('n1 n2 n3 n10');
    reach('n10 n3 n1');
    // The server to add or remove comes first, and its name is a part of another.
    createLeader('n2 n1 n20').reach('n1 n20');
    createLeader('n1 n20').reach('n2 n1 n20');
  },
);

it(
  'replaces servers one change at a time',
  {
    meta: {
      requirement: 2,
      hint: [
        'How many servers does a replacement change?',
        'Two. Return after one addition or one removal, and leave the rest to a later call.',
      ],
    },
  },
  () => {
    createLeader('n1 n2 n3').reach('n1 n2 n4');
    createLeader('n1 n2 n3').reach('n1 n2 n3 n4 n5');
    createLeader('n1 n2 n3 n4 n5').reach('n1 n2 n3');
    createLeader('n1 n2 n3').reach('n1 n4 n5');
    createLeader('n1 n2 n3').reach('n1');
    createLeader('n1').reach('n1 n2 n3');
  },
);

it(
  'waits until the previous change is committed',
  {
    meta: {
      requirement: 3,
      hint: [
        'A server uses a configuration as soon as it’s in its log. Does your code see one that isn’t committed yet?',
        'Return null if any configuration entry has an index above `commitIndex`.',
      ],
    },
  },
  () => {
    for (const wanted of ['n1 n2 n3 n5', 'n1 n2 n3 n4 n5', 'n1 n2 n3 n4', 'n1 n2 n3']) {
      const { append, commit, ask, reach } = createLeader('n1 n2 n3');
      append('a sale');
      append('members [n1, n2, n3, n4]', namesOf('n1 n2 n3 n4'));
      append('a sale');
      for (const commitIndex of [1, 2]) {
        if (commitIndex > 1) commit(commitIndex);
        const next = ask(wanted);
        assert(
          !next,
          `The leader appends ${list(next ?? [])} while entry 3, which adds n4, isn’t committed. With two changes in progress, servers can use configurations whose majorities don’t overlap, and sell a seat twice.`,
        );
      }
      commit();
      reach(wanted);
    }

    const { ask, step, reach } = createLeader('n1 n2 n3');
    reach('n1 n2 n3 n4');
    step('n1 n2 n4');
    const next = ask('n1 n2 n4 n5');
    assert(
      !next,
      `The leader appends ${list(next ?? [])} while entry 3, which removes n3, isn’t committed. With two changes in progress, servers can use configurations whose majorities don’t overlap, and sell a seat twice.`,
    );
  },
);

it(
  'waits until it has committed an entry from its own term',
  {
    meta: {
      requirement: 4,
      hint: [
        'The leader of term 2 left a change on one server. What stops that server from winning the next election?',
        'A server with an earlier leader’s uncommitted change can still be elected until a majority has an entry from this term. Storing the no-op isn’t enough: it must be committed.',
      ],
    },
  },
  () => {
    const { elect, commit, ask, reach } = createLeader('n1 n2 n3 n4');
    recordStep('n4 leads term 2, and adds n5. Only n5 receives that entry');
    elect(3);
    const next = ask('n1 n2 n3');
    assert(
      !next,
      `The leader appends ${list(next ?? [])} before its no-op is committed. n4 can still win an election with the configuration that adds n5, and then two majorities can each sell seat 1.`,
    );
    commit();
    reach('n1 n2 n3');

    const first = createLeader('n1 n2 n3', { hasCommitted: false });
    const early = first.ask('n1 n2 n3 n4');
    assert(
      !early,
      `The leader appends ${list(early ?? [])} before it has committed any entry from its own term.`,
    );

    const reelected = createLeader('n1 n2 n3');
    reelected.reach('n1 n2 n3 n4');
    reelected.elect(2);
    const again = reelected.ask('n1 n2 n3');
    assert(
      !again,
      `The leader appends ${list(again ?? [])} before it has committed any entry from term 2. The committed configuration is from term 1.`,
    );
  },
);

it(
  'doesn’t wait for sales to be committed',
  {
    meta: {
      requirement: 1,
      hint: 'Is the whole log ever committed while tickets are selling? Wait only for a configuration entry, and for the first entry of this term.',
    },
  },
  () => {
    const { append, elect, commit, step } = createLeader('n1 n2 n3');
    step('n1 n2 n3 n4');
    elect(2);
    append('a sale');
    append('a sale');
    commit(3);
    step('n1 n2 n4');
    append('a sale');
    commit(6);
    step('n1 n2 n4 n5');
  },
);

it(
  'follows the rules for other logs',
  {
    meta: {
      hint: [
        'At the last call, which configuration is the latest? Is it committed, and is an entry from this term?',
        'Return null until both are committed. Then add or remove one server in which that configuration differs from `wanted`, if there is one.',
      ],
    },
  },
  () => {
    const choices = ['commit', 'sale', 'election', 'n4 n1 n2', 'n1 n2 n3'];
    for (const steps of shortSequences(choices, { maxLength: 4, maxPerLength: 125 })) {
      const { append, commitNext, elect, stepOrWait } = createLeader('n3 n1 n2');
      let term = 1;
      for (const step of [...steps, 'n1 n2', 'commit', 'n1 n2 n3']) {
        if (step === 'commit') commitNext();
        else if (step === 'sale') append('a sale');
        else if (step === 'election') elect(++term);
        else stepOrWait(step);
      }
    }
  },
);
