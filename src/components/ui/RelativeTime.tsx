import { lastTime } from '../../features/progress/progress-file.ts';
import { relativeTime } from '../../features/course/relative-time.ts';

interface WhenProps {
  /** Both in milliseconds since 1970. A stored time may be beyond the calendar, because early editions imported any. */
  readonly at: number;
  readonly now: number;
}

/** How long ago something was. Its title is the exact time. */
export function When({ at, now }: WhenProps) {
  const date = new Date(Math.min(at, lastTime));
  return (
    <time
      dateTime={date.toISOString()}
      title={date.toLocaleString('en', { dateStyle: 'full', timeStyle: 'short' })}
    >
      {relativeTime(at, now)}
    </time>
  );
}
