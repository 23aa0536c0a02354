import { advanceCommitIndex } from '#solution/raft/server-commit';
import { stageSystem } from '#systems/harness/raft/stage-system';

export const system = stageSystem(
  'stage3',
  { advanceCommitIndex },
  {
    name: 'Crash n3 permanently',
    lines: 'at 50ms crash n3',
  },
);
