import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { LoadContext, Plugin } from '@docusaurus/types';
import * as esbuild from 'esbuild';
import packageJson from '../../../package.json' with { type: 'json' };
import { courseModules, type CourseModule } from '../../grading/compiler/course-modules.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import type { ProgramModule } from '../../grading/compiler/compile-program.ts';
import { lazyJsonPluginHooks, lazyDataPlaceholder } from '../bundler/lazy-assets.ts';
import { omitInLessonsAttribute } from '../site/page-template.ts';

const runner = fileURLToPath(new URL('../../grading/sandbox/', import.meta.url));

const entries = {
  frame: `${runner}frame.entry.ts`,
  compiler: `${runner}compiler.entry.ts`,
  core: `${runner}worker/core.entry.ts`,
  full: `${runner}worker/full.entry.ts`,
};

/** Bundles one of the sandbox's scripts, as text that the page passes to the sandbox iframe. */
export async function buildSandboxScript(part: keyof typeof entries): Promise<string> {
  // The full bundle keeps its identifiers, because Vitest prints the names of its own functions.
  return bundle(entries[part], { minifyIdentifiers: part !== 'full' });
}

/**
 * Bundles a `#course/*` module for the sandbox. Its imports of other course modules stay external, so that a
 * program has one instance of each.
 */
export async function bundleCourseModuleForSandbox(name: CourseModule): Promise<ProgramModule> {
  const paths = new Map(courseModules.map((module) => [join(repoRoot, packageJson.imports[module]), module]));
  const imports: Record<string, string> = {};
  const externalCourseModules: esbuild.Plugin = {
    name: 'lockstep-course-modules',
    setup({ onResolve }) {
      onResolve({ filter: /^#course\/|\/index\.ts$/ }, ({ path, resolveDir }) => {
        const module = path.startsWith('#') ? path : paths.get(join(resolveDir, path));
        if (module === undefined || module === name) return undefined;
        imports[module] = module;
        return { path: module, external: true };
      });
      // The capstone's solution also exports a Raft server, which the course's bank doesn't use. Let
      // esbuild drop it.
      onResolve({ filter: /^#solution\// }, ({ path }) => ({
        path: join(
          repoRoot,
          packageJson.imports['#solution/*'].replace('*', path.slice('#solution/'.length)),
        ),
        sideEffects: false,
      }));
    },
  };
  const code = await bundle(join(repoRoot, packageJson.imports[name]), {
    format: 'cjs',
    // A program can print function and class names.
    minifyIdentifiers: false,
    plugins: [externalCourseModules],
  });
  return {
    body: `(function(require,exports){"use strict";const module={};${code};Object.defineProperties(exports,Object.getOwnPropertyDescriptors(module.exports))})\n//# sourceURL=${name.slice(1)}.js`,
    imports,
  };
}

/** Bundles the inline scripts in a page's HTML, which run before any other script has loaded. */
export async function buildInlineBootstrapScripts() {
  const early = async (entry: string, define: Record<string, string> = {}) =>
    (await bundle(`${repoRoot}/src/features/bootstrap/${entry}`, { define })).replaceAll(
      '</script',
      '<\\/script',
    );
  return {
    blockedNotice: await early('blocked-notice.entry.ts'),
    activePath: await early('active-path.entry.ts'),
    all: await early('early.entry.ts'),
    exceptLessons: await early('early-frame.entry.ts', {
      FRAME_SOURCE: JSON.stringify(await buildSandboxScript('frame')),
    }),
  };
}

async function bundle(entry: string, options: esbuild.BuildOptions): Promise<string> {
  const { outputFiles } = await esbuild.build({
    entryPoints: [entry],
    bundle: true,
    format: 'iife',
    target: 'es2022',
    minifyWhitespace: true,
    minifySyntax: true,
    minifyIdentifiers: true,
    legalComments: 'none',
    logLevel: 'warning',
    ...options,
    define: { 'process.env.NODE_ENV': '"production"', ...options.define },
    write: false,
  });
  return outputFiles[0]!.text;
}

/** See src/features/bootstrap/blocked-notice.entry.ts. The reader can collapse it without a script. */
const blockedNotice = (baseUrl: string) =>
  `<details data-blocked data-nosnippet open><summary>This site’s host blocks part of this page</summary><p>You can read the lessons, but the editor, the code runner, the figures or the search won’t work. Ask whoever runs this site to read <a href="${baseUrl}adapting/#content-security-policy">Content Security Policy</a> in “Adapting this course”.</p></details>`;

export default function sandboxBundlesPlugin({
  baseUrl,
}: LoadContext): Plugin<Awaited<ReturnType<typeof buildInlineBootstrapScripts>>> {
  // If a content mistake ends the process during a bundle, esbuild would bury the message under a deadlock trace.
  process.off('exit', esbuild.stop).on('exit', esbuild.stop);
  return {
    name: 'lockstep-runtime',
    ...lazyJsonPluginHooks('lockstep-runtime', 'src/grading/sandbox', async (id) =>
      JSON.stringify(
        id.startsWith('#')
          ? await bundleCourseModuleForSandbox(id as CourseModule)
          : await buildSandboxScript(id as keyof typeof entries),
      ),
    ),
    loadContent: buildInlineBootstrapScripts,
    injectHtmlTags: ({ content }) => ({
      preBodyTags: [
        blockedNotice(baseUrl),
        { tagName: 'script', innerHTML: content.blockedNotice },
        { tagName: 'script', innerHTML: content.activePath },
      ],
      postBodyTags: [
        { tagName: 'script', innerHTML: content.all },
        {
          tagName: 'script',
          attributes: { [omitInLessonsAttribute]: true },
          innerHTML: content.exceptLessons,
        },
      ],
    }),
    async contentLoaded({ actions }) {
      for (const id of [...Object.keys(entries), ...courseModules])
        await actions.createData(`${id.replace('#', '')}.lazy.json`, lazyDataPlaceholder(id));
    },
    getPathsToWatch: () => [`${runner}**/*.ts`],
  };
}
