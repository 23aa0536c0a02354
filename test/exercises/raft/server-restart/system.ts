import { recover } from '#solution/raft/server-restart';
import { stageSystem } from '#systems/harness/raft/stage-system';

export const system = stageSystem(
  'stage4',
  { recover },
  {
    name: 'Restart the leader before it has replicated Ana’s request',
    lines: `at 50ms partition n1 | n2 n3
at 100ms crash n1
at 1100ms restart n1
at 1200ms heal everything`,
  },
);
