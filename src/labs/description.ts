import { effectsOf, type NodeRole, type SystemDescription } from '../sim/trace/description.ts';

/** Describes the trace of `labRunToTrace`. Of a real engine's server, the lab knows only whether it's the leader. */
export const labDescription: SystemDescription<{ readonly role?: NodeRole }> = {
  names: { client: 'the client' },
  state: ({ role }) => ({ role }),
  caption: (step, { name, verb }) => [
    step.input.kind === 'timer' && `${name} is the new leader.`,
    effectsOf(step, 'apply').map(({ position }) => `${name} ${verb('applies', 'apply')} entry ${position}.`),
  ],
};
