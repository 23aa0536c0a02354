import { Suspense, type ComponentProps } from 'react';
import Original from '@theme-original/ErrorPageContent';
import { late } from '../components/ui/lazy.ts';

const Rescue = late(() =>
  import(/* webpackChunkName: "lockstep-rescue" */ '../components/progress/History/Rescue.tsx').then(
    ({ Rescue }) => Rescue,
  ),
);

/** The theme's crash page, plus a button that exports the learner's work. */
export default function ErrorPageContent(props: ComponentProps<typeof Original>) {
  return (
    <>
      <Original {...props} />
      <Suspense fallback={null}>
        <Rescue />
      </Suspense>
    </>
  );
}
