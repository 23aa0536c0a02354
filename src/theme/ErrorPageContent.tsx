import { Suspense, type ComponentProps } from 'react';
import Original from '@theme-original/ErrorPageContent';
import { lazyComponent } from '../components/ui/lazyComponent.ts';

const ExportProgressAfterCrash = lazyComponent(
  () =>
    import(
      /* webpackChunkName: "lockstep-rescue" */ '../components/progress/History/ExportProgressAfterCrash.tsx'
    ),
);

/** The theme's crash page, plus a button that exports the learner's work. */
export default function ErrorPageContent(props: ComponentProps<typeof Original>) {
  return (
    <>
      <Original {...props} />
      <Suspense fallback={null}>
        <ExportProgressAfterCrash />
      </Suspense>
    </>
  );
}
