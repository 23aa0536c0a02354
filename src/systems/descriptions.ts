import type { SystemDescription } from '../sim/trace/description.ts';
import { aeronDescription } from './aeron/description.ts';
import { quorumDescription } from './ordering/quorum/description.ts';
import { sequencerDescription } from './ordering/sequenced/description.ts';
import { raftDescription } from './raft/description/index.ts';
import type { describedSystems } from './described-systems.ts';

/** The descriptions that a live example can choose with its `system` attribute. */
export const descriptions: Readonly<Record<string, SystemDescription>> = {
  aeron: aeronDescription,
  quorum: quorumDescription,
  raft: raftDescription,
  sequencer: sequencerDescription,
} satisfies Record<(typeof describedSystems)[number], SystemDescription>;
