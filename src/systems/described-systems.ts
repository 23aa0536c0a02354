/** The keys of descriptions.ts, for the build's plugins, which don't load the models. */
export const describedSystems = ['aeron', 'quorum', 'raft', 'sequencer'] as const;
