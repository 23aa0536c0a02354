import { customs } from '../../../../src/systems/raft/hunts/customs.ts';
import { ferry } from '../../../../src/systems/raft/hunts/ferry.ts';
import { sluice } from '../../../../src/systems/raft/hunts/sluice.ts';
import { mapServerInputs } from '../../../../src/systems/raft/hunts/inject-bug.ts';
import { lastIndex } from '../../../../src/systems/raft/log.ts';
import { standardRules } from '../../../../src/systems/raft/rules.ts';
import type { PlantedBug } from './types.ts';

export const electionBugs: readonly PlantedBug[] = [
  {
    name: 'votes for every candidate, even after it has voted',
    seed: 4,
    rules: {
      grantVote: (voter, candidate, request) =>
        standardRules.grantVote({ ...voter, votedFor: null }, candidate, request),
    },
  },
  { ...customs.bug, seed: 8 },
  {
    name: 'votes for the longer log, whatever its last term',
    seed: 217,
    rules: {
      grantVote: (voter, candidate, request) =>
        request.lastLogIndex >= lastIndex(voter.log) &&
        standardRules.grantVote(voter, candidate, { ...request, lastLogTerm: Infinity }),
    },
  },
  {
    name: 'votes without comparing logs',
    seed: 2,
    rules: {
      grantVote: (voter, candidate, request) =>
        standardRules.grantVote(voter, candidate, { ...request, lastLogTerm: Infinity }),
    },
  },
  { ...ferry.bug, seed: 20 },
  { ...sluice.bug, seed: 2 },
  {
    name: 'accepts messages of earlier terms',
    seed: 590,
    rules: { isStale: () => false },
  },
  {
    name: 'adopts a newer term, but keeps its old vote',
    seed: 5,
    rules: { enterTerm: ({ votedFor }, term) => ({ currentTerm: term, votedFor }) },
  },
  {
    name: 'stays in its term when it sees a newer one',
    seed: 1,
    rules: { enterTerm: (own) => own },
  },
  {
    name: 'forgets its vote when another server leads in the same term',
    seed: 34,
    rules: { enterTerm: (_, term) => ({ currentTerm: term, votedFor: null }) },
  },
  {
    name: 'counts a pre-vote as a vote',
    seed: 42,
    wrap: mapServerInputs((input, { currentTerm: term, role }) =>
      input.kind === 'message' && input.message.kind === 'PreVoteReply' && role.kind === 'candidate'
        ? { ...input, message: { ...input.message, kind: 'RequestVoteReply', term } }
        : input,
    ),
  },
];
