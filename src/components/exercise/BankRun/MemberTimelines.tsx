import type { MemberStatusHistory, MemberStatusInterval } from '../../../systems/bank/index.ts';
import styles from './BankReportPage.module.css';

interface MemberTimelinesProps {
  readonly members: readonly MemberStatusHistory[];
  /** The duration of the run, in milliseconds. */
  readonly durationMs: number;
}

/** One timeline per cluster member: thick while it's the leader, with a gap while it's down. */
export function MemberTimelines({ members, durationMs }: MemberTimelinesProps) {
  const gaps = leaderlessPeriods(members, durationMs);
  return (
    <figure className={styles.members}>
      {members.map(({ member, stretches }) => (
        <div key={member} className={styles.member}>
          <span>{member}</span>
          <svg viewBox={`0 0 ${durationMs} 10`} preserveAspectRatio="none" aria-hidden="true">
            {gaps.map(({ from, until }) => (
              <rect key={from} x={from} width={until - from} height="10" />
            ))}
            {stretches.map(({ from, until, as }) => (
              <line key={from} x1={from} x2={until} y1="5" y2="5" data-as={as} />
            ))}
          </svg>
        </div>
      ))}
      <figcaption>
        {(durationMs / 1000).toFixed(1)} seconds of simulated time, from left to right. A thick line is a
        leader, a thin line is a follower, and a dotted line is a paused member. A gap means that the member
        was down. A gray background means that there was no leader.
      </figcaption>
    </figure>
  );
}

/** The periods in which no member was the leader. */
function leaderlessPeriods(
  members: readonly MemberStatusHistory[],
  durationMs: number,
): readonly Pick<MemberStatusInterval, 'from' | 'until'>[] {
  const leaderPeriods = members
    .flatMap(({ stretches }) => stretches.filter(({ as }) => as === 'leader'))
    .sort((one, other) => one.from - other.from);
  const gaps: Pick<MemberStatusInterval, 'from' | 'until'>[] = [];
  let coveredUntil = 0;
  for (const { from, until } of [...leaderPeriods, { from: durationMs, until: durationMs }]) {
    if (from > coveredUntil) gaps.push({ from: coveredUntil, until: from });
    coveredUntil = Math.max(coveredUntil, until);
  }
  return gaps;
}
