import type * as Ballots from '#solution/aeron-cluster/election';
import type * as Positions from '../../../../src/systems/aeron/consensus/positions.ts';
import type * as State from '../../../../src/systems/aeron/consensus/state.ts';
import type { AeronMemberState } from '../../../../src/systems/aeron/consensus/state.ts';
import type * as StepContexts from '../../../../src/systems/aeron/consensus/step-context.ts';
import { mapEffects, inModule, type PlantedBug } from './mutation.ts';

const ballot = '../../../test/exercises/aeron-cluster/election/solution.ts';

export const elections: readonly PlantedBug[] = [
  {
    name: 'votes before its candidate term is on the disk',
    seed: 431,
    replace: [
      inModule<typeof StepContexts>('consensus/step-context.ts', ({ updateState }) => ({
        recordCandidateTerm: (context, candidateTermId) => updateState(context, { candidateTermId }),
      })),
    ],
  },
  {
    name: 'counts positions of members that have not joined its term',
    seed: 140,
    replace: [
      inModule<typeof Positions>('consensus/positions.ts', ({ countMembersAt, quorumPosition }) => ({
        countMembersAt: (state, position) => countMembersAt(withAllJoined(state), position),
        quorumPosition: (context) => quorumPosition({ ...context, state: withAllJoined(context.state) }),
      })),
    ],
  },
  {
    name: 'leads a term that it has not stored',
    seed: 1,
    replace: [
      inModule<typeof StepContexts>('consensus/step-context.ts', ({ appendToRecordingLog, updateState }) => ({
        appendToRecordingLog(context, ...entries) {
          if (context.state.role !== 'leader' || entries[0]?.type !== 'TERM')
            appendToRecordingLog(context, ...entries);
          else updateState(context, { recordingLog: [...context.state.recordingLog, ...entries] });
        },
      })),
    ],
  },
  {
    name: 'votes for every candidate, without comparing logs',
    seed: 1,
    replace: [
      inModule<typeof Ballots>(ballot, ({ nextCanvassState }) => ({
        compareLog: () => 0,
        nextCanvassState: (own, others, timedOut) =>
          nextCanvassState(
            own,
            others.map((log) => log && own),
            timedOut,
          ),
      })),
    ],
  },
  {
    name: 'compares the lengths of logs, but not their terms',
    seed: 97,
    replace: [
      inModule<typeof Ballots>(ballot, ({ nextCanvassState }) => ({
        compareLog: (one, other) => one.logPosition - other.logPosition,
        nextCanvassState: (own, others, timedOut) =>
          nextCanvassState(
            own,
            others.map((log) => log && { ...own, logPosition: log.logPosition }),
            timedOut,
          ),
      })),
    ],
  },
  {
    name: 'accepts half of the members as a majority',
    seed: 10,
    replace: [
      inModule<typeof State>('consensus/state.ts', () => ({
        quorum: ({ members }) => members.length >> 1,
      })),
    ],
  },
  {
    name: 'follows the leader of a term below the one in which it has voted',
    seed: 10,
    wrap: (program) => ({
      ...program,
      step(before, input) {
        const state = before as AeronMemberState;
        if (input.kind !== 'message' || input.message.kind !== 'NewLeadershipTerm')
          return program.step(state, input);
        const { leadershipTermId } = input.message;
        const candidateTermId = Math.min(state.candidateTermId, leadershipTermId);
        const { state: next, effects } = program.step({ ...state, candidateTermId }, input);
        const promised = Math.max(state.candidateTermId, (next as AeronMemberState).candidateTermId);
        return { state: { ...(next as AeronMemberState), candidateTermId: promised }, effects };
      },
    }),
  },
  {
    name: 'writes entries into its log without waiting for the disk',
    seed: 1,
    wrap: mapEffects((effect) =>
      effect.kind === 'append' && effect.key === 'log' ? [{ ...effect, sync: false }] : [effect],
    ),
  },
];

const withAllJoined = (state: AeronMemberState): AeronMemberState => ({
  ...state,
  peers: state.peers.map((peer) => ({ ...peer, hasJoined: true })),
});
