import clsx from 'clsx';
import { useState } from 'react';
import { renderStaticFigure } from '#still';
import styles from './StaticFigure.module.css';

interface StaticFigureProps {
  /** What to draw: see `render-static.server.tsx`. */
  readonly of: object;
  /** Describes the figure for readers who can't see it. Omit it if the figure contains its own text. */
  readonly alt?: string;
  readonly className?: string | undefined;
}

/**
 * A server-rendered figure, shown until the interactive one has loaded. React doesn't hydrate its contents.
 */
export function StaticFigure({ alt, of, className }: StaticFigureProps) {
  const [html] = useState(() => ({ __html: renderStaticFigure(of) }));
  return (
    <div
      className={clsx(styles.still, className)}
      data-still
      {...(alt !== undefined && { role: 'img', 'aria-label': alt })}
      dangerouslySetInnerHTML={html}
      suppressHydrationWarning
    />
  );
}
