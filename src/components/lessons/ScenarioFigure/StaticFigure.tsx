import clsx from 'clsx';
import { useState } from 'react';
import { stillOf } from '#still';
import styles from './StaticFigure.module.css';

interface StillProps {
  /** What to draw: see `still.server.tsx`. */
  readonly of: object;
  /** Describes it for readers who cannot see it. Absent if it has words of its own. */
  readonly alt?: string;
  readonly className?: string | undefined;
}

/** A picture that the server has drawn, until the live one has loaded. React does not touch it. */
export function Still({ alt, of, className }: StillProps) {
  const [drawn] = useState(() => ({ __html: stillOf(of) }));
  return (
    <div
      className={clsx(styles.still, className)}
      data-still
      {...(alt !== undefined && { role: 'img', 'aria-label': alt })}
      dangerouslySetInnerHTML={drawn}
      suppressHydrationWarning
    />
  );
}
