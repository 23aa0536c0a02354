import { observeTerm, onElectionTimeout, onHeartbeat, onRequestVote } from '#solution/raft/server-elections';
import { stageSystem } from '#systems/harness/raft/stage-system';

export const system = stageSystem(
  'stage1',
  { observeTerm, onElectionTimeout, onHeartbeat, onRequestVote },
  {
    name: 'Cut the leader off for a while',
    lines: `at 200ms partition n1 | n2 n3
at 800ms heal everything`,
  },
);
