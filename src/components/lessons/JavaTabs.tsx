import { Children, useEffect, useId, useRef, useState, type ReactNode } from 'react';
import useIsBrowser from '@docusaurus/useIsBrowser';
import { replayEarlyPress } from '../../features/bootstrap/replay-early-press.ts';
import { TabList } from '../ui/Tabs.tsx';

const names = ['TypeScript', 'Java'];

/** Two listings of the same code: first the course's TypeScript, then Java. */
export function JavaTabs({ children }: { readonly children: ReactNode }) {
  const [open, setOpen] = useState(0);
  const id = useId();
  const container = useRef<HTMLDivElement>(null);
  const isLive = useIsBrowser();
  useEffect(() => {
    if (isLive) replayEarlyPress(container.current!);
  }, [isLive]);
  return (
    <div ref={container} id={`listing${id}`} data-interactive="java" className="margin-bottom--md">
      <div data-still={isLive ? undefined : ''}>
        <TabList id={id} label="Language" names={names} open={open} onOpen={setOpen} />
      </div>
      <div id={id} role="tabpanel" aria-labelledby={`${id}${names[open]}`}>
        {Children.toArray(children).map((listing, index) => (
          <div key={index} hidden={index !== open}>
            {listing}
          </div>
        ))}
      </div>
    </div>
  );
}
