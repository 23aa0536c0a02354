import clsx from 'clsx';
import { useState } from 'react';
import { renderStaticFigure } from '#still';
import styles from './ServerRenderedFigure.module.css';

interface ServerRenderedFigureProps {
  /** What to draw: see `render-static.server.tsx`. */
  readonly of: object;
  /** Describes the figure for readers who can't see it. Omit it if the figure contains its own text. */
  readonly alt?: string;
  readonly className?: string | undefined;
}

/**
 * A server-rendered figure, shown until the interactive one has loaded. React doesn't hydrate its contents.
 */
export function ServerRenderedFigure({ alt, of, className }: ServerRenderedFigureProps) {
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
