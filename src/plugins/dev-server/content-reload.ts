import { randomUUID } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import type { LoadContext, Plugin } from '@docusaurus/types';
import { settingsFile } from '../../catalogue/course-settings.ts';
import { ContentError, describeCauses } from '../../lib/node/content-error.ts';
import { readText } from '../../lib/node/read-text.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { isDevServer, sourceTransformLoaderRule } from '../bundler/lazy-assets.ts';

type Reload<Site> = (site: Site, plugin?: { readonly name: string }) => Promise<Site>;

/**
 * Docusaurus reloads plugins concurrently, each from the same old site, so the last to finish undoes the others. The
 * reloads that the returned function wraps run one at a time, each from the previous one's result.
 *
 * @param onSettled called whenever no reload is left, with the errors that haven't been corrected
 */
export function createReloadQueue<Site>(
  onSettled: (errors: string[]) => void,
): (reload: Reload<Site>) => Reload<Site> {
  let latest: Site | undefined;
  let queue: Promise<unknown> = Promise.resolve();
  const waiting = new Map<string | undefined, Promise<Site>>();
  const errors = new Map<string | undefined, string>();
  return (reload) => (site, plugin) => {
    const name = plugin?.name;
    async function run(): Promise<Site> {
      waiting.delete(name);
      try {
        latest = await reload(latest ?? site, plugin);
        if (plugin) errors.delete(name);
        else errors.clear();
      } catch (error) {
        errors.set(name, describeCauses(error));
      }
      if (waiting.size === 0) onSettled([...new Set(errors.values())]);
      return latest ?? site;
    }
    if (!waiting.has(name)) {
      waiting.set(name, queue.then(run));
      queue = waiting.get(name)!;
    }
    return waiting.get(name)!;
  };
}

/**
 * Makes `npm run dev` follow every change to the content. A page includes examples, listings, exercises and links to
 * other pages, so those that have been opened compile again after each reload. A failed reload is shown in the browser.
 */
export default function contentReloadPlugin({ generatedFilesDir }: LoadContext): Plugin {
  const name = 'lockstep-content-reload';
  if (!isDevServer) return { name };
  const folder = join(generatedFilesDir, 'lockstep-reload-status');
  const statusFile = join(folder, 'last.reload');
  const writeStatus = (errors: string[]) => writeFileSync(statusFile, [randomUUID(), ...errors].join('\n'));
  const readSettings = () => readText(resolve(repoRoot, settingsFile));
  const core = createRequire(import.meta.url)('@docusaurus/core/lib/server/site.js');
  // This module is evaluated again when docusaurus.config.ts changes.
  if (!core.areReloadsQueued) {
    const queued = createReloadQueue(writeStatus);
    Object.assign(core, {
      areReloadsQueued: true,
      settingsAtStart: readSettings(),
      reloadSite: queued(core.reloadSite),
      reloadSitePlugin: queued(core.reloadSitePlugin),
    });
    mkdirSync(folder, { recursive: true });
    writeStatus([]);
  }
  function throwErrors(status: string): string {
    const errors = status.replace(/.*\n?/, '');
    if (errors) throw new ContentError(errors);
    return '';
  }
  return {
    name,
    loadContent() {
      if (readSettings() !== core.settingsAtStart)
        throw new ContentError(
          `${settingsFile} has changed. To apply it, stop npm run dev and start it again.`,
        );
    },
    getPathsToWatch: () => [`${repoRoot}/docs/**/*`],
    getClientModules: () => [statusFile],
    configureWebpack: () => ({
      module: {
        rules: [
          sourceTransformLoaderRule(/\.reload$/, { transform: throwErrors }),
          {
            ...sourceTransformLoaderRule(/\.mdx?$/, { transform: (page) => page, watchedFolder: folder }),
            include: join(repoRoot, 'docs'),
            enforce: 'pre',
          },
        ],
      },
    }),
  };
}
