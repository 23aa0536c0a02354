import type { Member, MetricsSample } from '#solution/operations/alert';

/** Serializes one second of metrics for `recorded.json`: `1 1017 -0/4/50 L5/0/50 5/0/50`. */
export const serializeMetricSample = ({ leaderChanges, maxLatencyMs, members }: MetricsSample): string =>
  [
    leaderChanges,
    maxLatencyMs,
    ...members.map(
      ({ isUp, isLeader, fsyncMs, replicationLag, diskUsedPercent }) =>
        `${isUp ? (isLeader ? 'L' : '') : '-'}${fsyncMs}/${replicationLag}/${diskUsedPercent}`,
    ),
  ].join(' ');

export function parseMetricSample(text: string): MetricsSample {
  const [leaderChanges, maxLatencyMs, ...members] = text.split(' ');
  return {
    members: members.map((member, index): Member => {
      const [fsyncMs, lag, used] = member.replace(/^\D/, '').split('/').map(Number);
      return {
        name: `n${index + 1}`,
        isUp: !member.startsWith('-'),
        isLeader: member.startsWith('L'),
        fsyncMs: fsyncMs!,
        replicationLag: lag!,
        diskUsedPercent: used!,
      };
    }),
    leaderChanges: Number(leaderChanges),
    maxLatencyMs: Number(maxLatencyMs),
  };
}

/** Summarizes a sample: `slowest request 1204 ms, 51% of storage used; n1 is the leader, fsyncs in 400 ms`. */
export const describeSample = ({ members, maxLatencyMs }: MetricsSample): string =>
  [
    `slowest request ${maxLatencyMs} ms, ${Math.max(...members.map((member) => member.diskUsedPercent))}% of storage used`,
    ...members.map(describeMember).filter((details) => details !== undefined),
  ].join('; ');

function describeMember({ name, isUp, isLeader, fsyncMs, replicationLag }: Member): string | undefined {
  const details = [
    ...(isUp ? [] : ['is down']),
    ...(isLeader ? ['is the leader'] : []),
    ...(isUp && fsyncMs > 0 ? [`fsyncs in ${fsyncMs} ms`] : []),
    ...(replicationLag > 1 ? [`is ${replicationLag} entries behind`] : []),
  ];
  return details.length === 0 ? undefined : `${name} ${details.join(', ')}`;
}
