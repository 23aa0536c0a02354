/**
 * Payments are timing out, and nobody has been paged, because all three servers
 * are up. Design a better alert. Many rules pass, but none that uses only one
 * metric. The load is ten payments per second. The disks start 50% full and
 * stay below 55% in a harmless run, but when they're filling up, they gain
 * about 1.6 percentage points per second.
 *
 * ```text
 * healthy:     slowest request 20 ms, fsync 5 ms, disks 50% full → false
 * for a while: slowest request 1200 ms, leader's fsync 400 ms    → true
 * ```
 *
 * - Page within 30 seconds of a problem that won't resolve itself. The tests
 *   have three: the leader's disk is slow, a server is partitioned from the
 *   others, and the disks are filling up. Any server can be the leader.
 * - Stay silent otherwise, even during brief, harmless events. The tests have
 *   two: a rolling upgrade takes each server down for four seconds, and a
 *   report keeps all disks busy for five.
 */

export interface Member {
  name: string;
  /** Whether it responds to monitoring. In Prometheus: `up`. */
  isUp: boolean;
  /** In etcd: `etcd_server_is_leader`. */
  isLeader: boolean;
  /**
   * The mean fsync time in this second, or 0 if there was no fsync.
   * In etcd: `etcd_disk_wal_fsync_duration_seconds`.
   */
  fsyncMs: number;
  /**
   * How many committed entries it's missing.
   * In etcd: compare the members' `etcd_server_proposals_committed_total`.
   */
  replicationLag: number;
  /**
   * At 100, it rejects writes. In etcd: `etcd_mvcc_db_total_size_in_bytes`,
   * divided by `etcd_server_quota_backend_bytes`.
   */
  diskUsedPercent: number;
}

/** The metrics for one second. */
export interface MetricsSample {
  members: Member[];
  /** The total so far. In etcd: `etcd_server_leader_changes_seen_total`. */
  leaderChanges: number;
  /**
   * In etcd: the 99th percentile of `grpc_server_handling_seconds`, which it
   * exports only with `--metrics=extensive`.
   */
  maxLatencyMs: number;
}

/**
 * Called every second. Returns whether to page the on-call engineer now.
 *
 * @param samples one for each second so far, oldest first: at first only one
 */
export function shouldPage(samples: MetricsSample[]): boolean {
  // BEGIN SOLUTION: decide whether to page someone now
  const isUnhealthy = (sample: MetricsSample) =>
    sample.maxLatencyMs > 200 ||
    sample.members.some((member) => !member.isUp) ||
    sample.members.some((member) => member.replicationLag > 20) ||
    sample.members.some((member) => member.diskUsedPercent > 70);
  // A restart or a burst of load is over in less than ten seconds.
  const recent = samples.slice(-10);
  return recent.length === 10 && recent.every(isUnhealthy);
  // END SOLUTION
}
