import { Suspense, type ComponentProps } from 'react';
import { late } from '../../ui/lazy.ts';
import type Vote from './Vote.tsx';

/** Only a team loads it. */
const Loaded = late(() =>
  import(/* webpackChunkName: "lockstep-vote" */ './Vote.tsx').then((part) => part.default),
);

export const TeamVote = (props: ComponentProps<typeof Vote>) => (
  <Suspense fallback={null}>
    <Loaded {...props} />
  </Suspense>
);
