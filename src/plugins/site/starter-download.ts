import { rmSync, writeFileSync } from 'node:fs';
import type { Plugin } from '@docusaurus/types';
import { zipSync } from 'fflate';
import { isChapterEnabled } from '../../features/course/enabled-chapters.ts';
import { readStarterProject, starterProject } from '../../lib/node/starter-project.ts';
import { generatedStaticFolder } from '../bundler/static-folder.ts';

/** The Java starter project as a ZIP file with one top-level folder. */
export const zipStarterProject = (): Uint8Array =>
  zipSync(
    Object.fromEntries(
      [...readStarterProject()].map(([path, data]) => [`${starterProject.name}/${path}`, data]),
    ),
    // With the current time, every build would make offline readers download it again.
    { mtime: new Date(2026, 0, 1) },
  );

/** Publishes the project, because the reader of a hosted site has no clone to copy it from. */
export default function starterDownloadPlugin(): Plugin {
  const file = `${generatedStaticFolder}/${starterProject.name}.zip`;
  return {
    name: 'lockstep-starter-download',
    loadContent: () =>
      isChapterEnabled('aeron-cluster')
        ? writeFileSync(file, zipStarterProject())
        : rmSync(file, { force: true }),
  };
}
