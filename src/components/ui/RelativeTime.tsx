import { maxTimestamp } from '../../features/progress/progress-file.ts';
import { formatTimeAgo } from '../../lib/text/relative-time.ts';

interface RelativeTimeProps {
  /** Both in milliseconds since the epoch. `at` can exceed the range of `Date`: see `clampTimes`. */
  readonly at: number;
  readonly now: number;
}

/** Shows how long ago something happened, with the exact time as its tooltip. */
export function RelativeTime({ at, now }: RelativeTimeProps) {
  const date = new Date(Math.min(at, maxTimestamp));
  return (
    <time
      dateTime={date.toISOString()}
      title={date.toLocaleString('en', { dateStyle: 'full', timeStyle: 'short' })}
    >
      {formatTimeAgo(at, now)}
    </time>
  );
}
