/**
 * A client module for `npm start` only, where code is compiled on first use (src/plugins/dev-server/dev-server.ts). While the
 * learner reads a lesson, it requests everything that the lesson's exercise needs, so the editor opens without a wait.
 */
import type { ClientModule } from '@docusaurus/types';
import siteConfig from '@generated/docusaurus.config';
import { exercisePath } from '../features/course/catalogue-types-and-paths.ts';
import { chapters } from '../components/progress/course-data.ts';

/** Leaves time for the lesson's own figures to compile first. */
const delayMs = 3_000;

let timer: ReturnType<typeof setTimeout> | undefined;

export const onRouteDidUpdate: ClientModule['onRouteDidUpdate'] = ({ location }) => {
  clearTimeout(timer);
  const exercise = chapters
    .flatMap((chapter) => chapter.exercises)
    .find(({ lesson }) => location.pathname.endsWith(lesson));
  // If this fails, the exercise's page requests the same modules again and reports the error.
  if (exercise) timer = setTimeout(() => warmUp(exercise.id).catch(() => {}), delayMs);
};

async function warmUp(id: string): Promise<void> {
  // Requests that arrive together are compiled together.
  const [{ loaders }, { default: typecheckWorker }] = await Promise.all([
    import('@generated/lockstep-exercises/default/loaders'),
    import('@generated/lockstep-language/default/service.json'),
    window.docusaurus.preload(siteConfig.baseUrl + exercisePath(id).slice(1)),
    import('../components/editor/Editor.tsx'),
    import('../components/editor/code/PrintedCode.tsx'),
    import('../components/editor/typescriptSupport.ts'),
    import('../components/exercise/CallPlayground.tsx'),
    import('../components/exercise/FileSyncStatus.tsx'),
    import('../features/progress/editor-draft.ts'),
    import('../features/progress/progress-store.ts'),
    import('../grading/sandbox/client.ts'),
    import('../grading/typecheck/shared-language-client.ts'),
    import('@generated/lockstep-runtime/default/compiler.lazy.json'),
    import('@generated/lockstep-runtime/default/core.lazy.json'),
    import('@generated/lockstep-runtime/default/full.lazy.json'),
  ]);
  await Promise.all([loaders[id]!(), fetch(typecheckWorker.url, { method: 'HEAD' })]);
}
