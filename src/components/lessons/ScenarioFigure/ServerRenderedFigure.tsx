import clsx from 'clsx';
import { useState } from 'react';
import { renderStaticFigure } from '#still';
import styles from './ServerRenderedFigure.module.css';

interface ServerRenderedFigureProps {
  /** What to draw: see `render-static.server.tsx`. */
  readonly figure: object;

  readonly className?: string | undefined;
}

/**
 * A server-rendered figure, shown until the interactive one has loaded. React doesn't hydrate its contents.
 */
export function ServerRenderedFigure({ figure, className }: ServerRenderedFigureProps) {
  const [html] = useState(() => ({ __html: renderStaticFigure(figure) }));
  return (
    <div
      className={clsx(styles.still, className)}
      data-still

      dangerouslySetInnerHTML={html}
      suppressHydrationWarning
    />
  );
}
