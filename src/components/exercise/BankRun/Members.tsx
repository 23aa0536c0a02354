import type { MemberRecord, Stretch } from '../../../systems/bank/index.ts';
import styles from './BankRun.module.css';

interface MembersProps {
  readonly members: readonly MemberRecord[];
  /** How long the run was, in milliseconds. */
  readonly lasted: number;
}

/** The members as lines in time: thick while one leads, interrupted while it is down. */
export function Members({ members, lasted }: MembersProps) {
  const gaps = withoutLeader(members, lasted);
  return (
    <figure className={styles.members}>
      {members.map(({ member, stretches }) => (
        <div key={member} className={styles.member}>
          <span>{member}</span>
          <svg viewBox={`0 0 ${lasted} 10`} preserveAspectRatio="none" aria-hidden="true">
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
        {(lasted / 1000).toFixed(1)} seconds of simulated time, from left to right. A thick line is a leader,
        a thin line is a follower, and a dotted line is a paused member. A gap means that the member was down.
        A gray background means that there was no leader.
      </figcaption>
    </figure>
  );
}

/** The times between the reigns. */
function withoutLeader(
  members: readonly MemberRecord[],
  lasted: number,
): readonly Pick<Stretch, 'from' | 'until'>[] {
  const reigns = members
    .flatMap(({ stretches }) => stretches.filter(({ as }) => as === 'leader'))
    .sort((one, other) => one.from - other.from);
  const gaps: Pick<Stretch, 'from' | 'until'>[] = [];
  let led = 0;
  for (const { from, until } of [...reigns, { from: lasted, until: lasted }]) {
    if (from > led) gaps.push({ from: led, until: from });
    led = Math.max(led, until);
  }
  return gaps;
}
