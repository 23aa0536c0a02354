import { isMember } from '../../../../src/systems/aeron/cluster.ts';
import { send } from '../../../../src/sim/index.ts';
import type * as Sessions from '../../../../src/systems/aeron/consensus/sessions.ts';
import type * as Containers from '../../../../src/systems/aeron/container.ts';
import type { MemberSnapshot } from '../../../../src/systems/aeron/consensus/applying.ts';
import { mapEffects, inModule, type PlantedBug, type MemberMutation } from './mutation.ts';

export const services: readonly PlantedBug[] = [
  {
    name: 'lets a timer fire on each member by its own clock',
    seed: 2,
    replace: [
      inModule<typeof Sessions>('consensus/sessions.ts', () => ({
        expireServiceTimers: ({ state, clock, container }) => {
          for (const { correlationId, deadline } of state.timers)
            if (deadline <= clock)
              container.apply(
                { kind: 'TimerEvent', correlationId, position: 0, timestamp: clock, leadershipTermId: 0 },
                { role: 'LEADER', clock, logPosition: 0, timestamp: clock, sessions: state.sessions },
              );
        },
      })),
    ],
  },
  {
    name: 'responds to clients even as a follower',
    seed: 1,
    replace: [
      inModule<typeof Containers>('container.ts', ({ createContainer }) => ({
        createContainer(options) {
          const container = createContainer(options);
          return { ...container, apply: (entry, at) => container.apply(entry, { ...at, role: 'LEADER' }) };
        },
      })),
      inModule<typeof Sessions>('consensus/sessions.ts', () => ({
        sendEgress({ state, effects }, clusterSessionId, timestamp, payload) {
          const session = state.sessions.find(({ id }) => id === clusterSessionId);
          const message = { kind: 'SessionEgress', clusterSessionId, timestamp, payload } as const;
          if (session) effects.push(send(session.responseChannel, message));
        },
      })),
    ],
  },
  {
    name: 'takes the snapshot of its service one entry too early',
    seed: 1,
    replace: [
      inModule<typeof Containers>('container.ts', ({ createContainer }) => ({
        createContainer(options) {
          const container = createContainer(options);
          let last: ReturnType<typeof container.takeSnapshot> = { messages: [], calls: [] };
          return {
            ...container,
            apply(entry, at) {
              if (entry.kind !== 'ClusterActionRequest') last = container.takeSnapshot(at);
              return container.apply(entry, at);
            },
            takeSnapshot: () => last,
          };
        },
      })),
    ],
  },
  {
    name: 'starts its service without the snapshot',
    seed: 1,
    replace: [
      inModule<typeof Containers>('container.ts', ({ createContainer }) => ({
        createContainer(options) {
          const container = createContainer(options);
          return { ...container, start: (at) => container.start(at, null) };
        },
      })),
    ],
  },
  { name: 'omits the sessions from its snapshot', seed: 1, wrap: inSnapshot({ sessions: [] }) },
  { name: 'omits the timers from its snapshot', seed: 2, wrap: inSnapshot({ timers: [] }) },
  {
    name: 'forgets its timers when another member becomes leader',
    seed: 2,
    wrap: (program) => ({
      ...program,
      step(before, input) {
        const { state, effects } = program.step(before, input);
        const hasChanged =
          isMember(before) && isMember(state) && before.leaderMemberId !== state.leaderMemberId;
        return { state: hasChanged ? { ...state, timers: [] } : state, effects };
      },
    }),
  },
];

function inSnapshot(lost: Partial<MemberSnapshot>): MemberMutation['wrap'] {
  return mapEffects((effect) =>
    effect.kind === 'persist' && effect.key.startsWith('snapshot-')
      ? [{ ...effect, value: { ...(effect.value as MemberSnapshot), ...lost } }]
      : [effect],
  );
}
