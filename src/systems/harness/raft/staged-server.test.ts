import { expect, it } from 'vitest';
import { stage5 } from '#solution/raft/raft-node';
import { parseScenario, runScenario } from '../../../sim/index.ts';
import { tornWriteMarker } from '../../../sim/world/disk.ts';
import { raftSystem } from '../../raft/index.ts';
import { serialize } from '../../raft/staged-server/index.ts';
import { withLaterStages } from './staged-server.ts';

it('keeps its log if the last record on disk is torn', () => {
  const { init, step } = withLaterStages({});
  const entries = [{ term: 1, kind: 'command', client: 'Ana', request: 1, command: 'add x 1' }];
  const disk = { wal: [{ kind: 'append', entries }, tornWriteMarker] };
  expect(step(init('n1', ['n1']), { kind: 'start', clock: 0, disk }).state.log).toEqual(entries);
});

it.each(['', 'no-op', serialize({ clientId: 'leader', seq: 0, command: 'noop' })])(
  'never executes or answers a no-op with the command %j, even after it’s copied and recovered',
  (command) => {
    const program = withLaterStages({
      onElected(server, io) {
        server.log.push({ term: server.currentTerm, command });
        stage5.onElected(server, io);
      },
      handleAppendEntries: (server, request) => stage5.handleAppendEntries(server, structuredClone(request)),
      recover: (server, io, records) => stage5.recover(server, io, structuredClone(records)),
    });
    const system = { ...raftSystem({ servers: ['n1', 'n2', 'n3'] }), program: () => program };
    const script =
      'fire election of n1\nat 100ms client Ana sends add x 1 to n1\nat 300ms crash n1\nrestart n1';
    const { trace, failure } = runScenario(system, parseScenario(`${script}\nuntil 2s`, system));
    expect(failure).toBeNull();
    // n1 applies Ana's entry again after its restart.
    expect(trace.events.flatMap((event) => (event.kind === 'apply' ? [event.position] : []))).toEqual([
      2, 2, 2, 2,
    ]);
  },
);
