import { truncateWithEllipsis } from '../../lib/text/truncate.ts';
import { entryLabel } from '../../systems/raft/description/server-state.ts';
import { formatRole } from './format.ts';
import { leaderOf, type NodeFrame } from './frame.ts';

/** The grid is redrawn on every step, and a faulty server's log can grow without limit. */
const maxColumns = 100;

/** The servers' logs as rows of a log grid, which all start at the index `from`. Compacted entries have no term. */
export function alignLogs(nodes: readonly NodeFrame[]) {
  const lastIndexes = nodes.map(({ server }) =>
    server ? server.log.base.index + server.log.entries.length : 0,
  );
  const from = Math.max(maxColumns, ...lastIndexes) - maxColumns + 1;
  const rows = nodes.map((node, position) => {
    const { name, server } = node;
    const snapshot = server?.log.base.index ?? 0;
    const entries = Array.from(
      { length: lastIndexes[position]! - from + 1 },
      (_, column) => server?.log.entries[from + column - snapshot - 1],
    );
    return {
      name,
      note: formatRole(node),
      snapshot,
      committed: server?.commitIndex ?? 0,
      // A learner's entry can contain anything.
      terms: entries.map((entry) => (typeof entry?.term === 'number' ? entry.term : null)),
      labels: entries.map((entry) => (entry ? truncateWithEllipsis(entryLabel(entry), 20) : '')),
    };
  });
  return { from, rows, compareWith: leaderOf(nodes)?.name };
}
