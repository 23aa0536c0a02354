import { onAppendEntriesReply, onElected, onHeartbeatTimeout } from '#solution/raft/server-replication';
import { stageSystem } from '#systems/harness/raft/stage-system';

export const system = stageSystem(
  'stage2',
  { onAppendEntriesReply, onElected, onHeartbeatTimeout },
  {
    name: 'Cut the leader off for a while',
    lines: `at 200ms partition n1 | n2 n3
at 800ms heal everything`,
  },
);
