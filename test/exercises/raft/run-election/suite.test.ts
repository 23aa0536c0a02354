import { failRequirement, recordStep, shortSequences } from '#suite';
import { it } from 'vitest';
import { handleRequestVoteReply, startElection, type Server } from '#exercise/raft/run-election';

/** Drives one server, which starts as a follower, and checks it against the rules after each event. */
function electionAmong(size: number, term = 1) {
  const members = Array.from({ length: size }, (_, at) => `n${at + 1}`);
  const id = size === 1 ? 'n1' : 'n2';
  const server: Server = {
    id,
    members: [...members],
    currentTerm: term,
    votedFor: 'n1',
    role: 'follower',
    votes: new Set(),
    lastLogIndex: 7,
    lastLogTerm: 1,
  };
  const history = [`${id} is a follower in term ${term}, in a cluster of ${size}`];
  /** What should be true. `voters` is null unless the server has an election in this term that it hasn't given up. */
  let votedFor = server.votedFor;
  let voters: Set<string> | null = null;
  let blamed: number | undefined;

  function fail(consequence: string, requirement = blamed): never {
    history.forEach(recordStep);
    return failRequirement(requirement, consequence);
  }
  const hasWon = () => voters !== null && voters.size > size / 2;

  function check(event: string): void {
    const { role, currentTerm } = server;
    history.push(`${event}: ${id} is a ${role} in term ${currentTerm}`);
    if (currentTerm !== term)
      fail(
        `${id} should be in term ${term}, but its \`currentTerm\` is ${currentTerm}. ${currentTerm < term ? 'It would still take part in a term that is over.' : `It would reject the leader of term ${term}.`}`,
      );
    if (role === 'leader' && !hasWon())
      fail(
        voters
          ? `${id} leads term ${term} with ${voters.size} of ${size} votes. The others can elect a second leader, which confirms different deposits.`
          : `${id} leads term ${term}, although it isn’t a candidate in that term. It has to win a new election before it confirms any deposit.`,
      );
    if (role !== 'leader' && hasWon())
      fail(
        `${id} has ${voters!.size} of ${size} votes in term ${term}, but is a ${role}. Ana still can’t deposit.`,
        2,
      );
    if (!hasWon() && role !== (voters ? 'candidate' : 'follower'))
      fail(
        voters
          ? `${id} could still win term ${term}, but is a ${role}. Ana has to wait for another timeout.`
          : `${id} is a ${role} in term ${term}, although it has no election running in that term.`,
      );
    if (server.votedFor !== votedFor)
      fail(
        votedFor === null
          ? `${id} hasn’t voted in term ${term}, but \`votedFor\` is ${server.votedFor}. It would reject a candidate that deserves its vote.`
          : `${id} voted for ${votedFor} in term ${term}, but \`votedFor\` is ${server.votedFor}. It can vote again, and elect a second leader.`,
        votedFor === null ? 4 : 1,
      );
  }

  function reply(from: string, replyTerm: number, voteGranted: boolean): void {
    handleRequestVoteReply(server, from, { term: replyTerm, voteGranted });
    if (replyTerm > term) [term, votedFor, voters] = [replyTerm, null, null];
    if (replyTerm === term && voteGranted) voters?.add(from);
    check(`${from} ${voteGranted ? 'grants its vote' : 'rejects it'} in term ${replyTerm}`);
  }

  return {
    others: members.filter((member) => member !== id),
    hasWon,
    /** Names the requirement that the next events are about, in a test that covers several. */
    blame: (requirement: number) => void (blamed = requirement),
    timeOut() {
      const request = startElection(server);
      [term, votedFor, voters] = [term + 1, id, new Set([id])];
      check('The election timer expires');
      if (request?.term !== term)
        fail(
          `${id} is in term ${term}, but asks for votes in term ${request?.term}, which can’t elect it.`,
          1,
        );
      if (request.lastLogIndex !== 7 || request.lastLogTerm !== 1)
        fail(
          `${id}’s log ends with entry 7 of term 1, but its request says entry ${request.lastLogIndex} of term ${request.lastLogTerm}. The voters can’t tell whether it has Ana’s deposit.`,
          1,
        );
    },
    grant: (from: string, replyTerm = term) => reply(from, replyTerm, true),
    reject: (from: string, replyTerm = term) => reply(from, replyTerm, false),
    /** The rest of the server does this. */
    stepDown(reason: string) {
      [server.role, voters] = ['follower', null];
      history.push(`${reason}, and ${id} becomes a follower`);
    },
  };
}

it(
  'a timeout starts an election in the next term, and sets votedFor',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which fields say that the server is a candidate, in which term, and whom it voted for?',
        'Increment `currentTerm`, set `role`, and set `votedFor` to the server’s own ID, so that it can’t vote twice in this term. The request has the new term, and the server’s `lastLogIndex` and `lastLogTerm`.',
      ],
    },
  },
  () => {
    const election = electionAmong(5);
    for (let attempt = 0; attempt < 4; attempt++) election.timeOut();
  },
);

it(
  'a candidate leads as soon as a majority has voted for it',
  {
    meta: {
      requirement: 2,
      hint: [
        'Does the candidate’s own vote count? Is two of four a majority?',
        'Put the server’s own ID into `votes`, and lead when `votes.size > members.length / 2`. Division doesn’t round in JavaScript: `5 / 2` is 2.5.',
      ],
    },
  },
  () => {
    for (const size of [5, 3, 4, 2, 6, 7]) {
      const election = electionAmong(size);
      election.timeOut();
      for (const voter of election.others) election.grant(voter);
    }
  },
);

it(
  'a rejection isn’t a vote, and doesn’t end the election',
  {
    meta: {
      requirement: 2,
      hint: [
        'A rejection can also be the reply to a request from an earlier election. Can the candidate still get a majority?',
        'If a reply from the current term doesn’t grant the vote, change nothing.',
      ],
    },
  },
  () => {
    const election = electionAmong(5);
    election.timeOut();
    election.reject('n1');
    election.grant('n3');
    election.grant('n4');
    election.reject('n5');

    // A voter that is already in term 3 rejects the late request of term 2, and grants that of term 3.
    const second = electionAmong(5);
    second.timeOut();
    second.timeOut();
    second.grant('n3');
    for (const voter of ['n3', 'n4', 'n5']) second.reject(voter);
    second.grant('n4');
  },
);

it(
  'a duplicated reply counts once',
  {
    meta: {
      requirement: 3,
      hint: ['Are you counting replies or voters?', 'Add `from` to `votes`, and use the size of that set.'],
    },
  },
  () => {
    const election = electionAmong(7);
    election.timeOut();
    for (const voter of ['n3', 'n3', 'n4', 'n3', 'n5']) election.grant(voter);
  },
);

it(
  'votes from an earlier election don’t count',
  {
    meta: {
      requirement: 3,
      hint: [
        'n3 voted for this server in term 2. Whom might it have voted for in term 3?',
        'Start each election with only the server’s own vote, and ignore a reply whose term is lower than `currentTerm`.',
      ],
    },
  },
  () => {
    const election = electionAmong(5);
    election.timeOut();
    election.grant('n3');
    election.timeOut();
    election.grant('n4');
    election.grant('n5', 2);
    election.reject('n1', 2);
    election.grant('n3');
  },
);

it(
  'only a candidate can win',
  {
    meta: {
      requirement: 3,
      hint: [
        'What does a late vote mean to a server that has stepped down?',
        'Count a vote only if `role` is `candidate`.',
      ],
    },
  },
  () => {
    const election = electionAmong(3);
    election.timeOut();
    election.grant('n1');
    election.stepDown('It loses contact with the others');
    election.grant('n3');
    election.timeOut();
    election.stepDown('It gives up the election');
    election.grant('n3');
  },
);

it(
  'a newer term makes any server a follower',
  {
    meta: {
      requirement: 4,
      hint: [
        'A reply with a newer term is always a rejection, and can reach a leader or a follower too. Does your code return before it looks at the term?',
        'Check for a newer term first. Set `currentTerm`, `votedFor` and `role`.',
      ],
    },
  },
  () => {
    for (const voters of [[], ['n3'], ['n3', 'n4']]) {
      const election = electionAmong(5, 8);
      election.timeOut();
      for (const voter of voters) election.grant(voter);
      election.reject('n1', 10);
      election.reject('n5', 13);
      election.timeOut();
      for (const voter of ['n5', 'n1']) election.grant(voter);
    }
  },
);

it(
  'a cluster of one elects itself',
  {
    meta: {
      requirement: 2,
      hint: [
        'How many replies will the only server of a cluster receive?',
        'Check for a majority in `startElection` too.',
      ],
    },
  },
  () => electionAmong(1).timeOut(),
);

it(
  'every rule holds in short sequences of timeouts and replies',
  {
    meta: {
      hint: [
        'Follow the list with your code. What are `role`, `votedFor` and `votes` after each step?',
        'A timeout starts a new count, and a newer term makes the server a follower. Any other reply changes nothing, unless it grants a candidate a vote in its current term.',
      ],
    },
  },
  () => {
    const events = [
      'timeout',
      'n3',
      'n4',
      'rejection',
      'old vote',
      'old rejection',
      'newer term',
      'step down',
    ] as const;
    for (const steps of shortSequences(events, { maxLength: 5, maxPerLength: 200 }))
      for (const size of [3, 5]) {
        const election = electionAmong(size, 7);
        // The old replies are from the first of these elections, in term 8.
        election.blame(1);
        election.timeOut();
        election.timeOut();
        let [term, electionTerm] = [9, 9];
        for (const step of steps) {
          election.blame(step === 'timeout' ? 1 : step === 'newer term' ? 4 : 3);
          if (step === 'timeout' && !election.hasWon()) {
            election.timeOut();
            electionTerm = ++term;
          } else if (step === 'rejection') election.reject('n3');
          else if (step === 'old vote') election.grant('n1', 8);
          else if (step === 'old rejection') election.reject('n3', 8);
          else if (step === 'newer term') election.reject('n3', ++term);
          else if (step === 'step down') election.stepDown('It loses contact with the others');
          else if (election.others.includes(step)) election.grant(step, electionTerm);
        }
      }
  },
);
