import { Suspense, type ComponentProps } from 'react';
import { lazyComponent } from '../../ui/lazyComponent.ts';
import type Vote from './Vote.tsx';

/** Loaded lazily, because only team sessions need it. */
const LazyVote = lazyComponent(() =>
  import(/* webpackChunkName: "lockstep-vote" */ './Vote.tsx').then((part) => part.default),
);

export const TeamVote = (props: ComponentProps<typeof Vote>) => (
  <Suspense fallback={null}>
    <LazyVote {...props} />
  </Suspense>
);
