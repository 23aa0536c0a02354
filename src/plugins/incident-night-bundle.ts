import { mkdirSync, writeFileSync } from 'node:fs';
import type { LoadContext, Plugin } from '@docusaurus/types';
import { build } from 'esbuild';
import { repoRoot } from '../lib/node/repo-root.ts';
import { isDevServer, generateOnFirstRequestConfig } from './lazy-assets.ts';
import { generatedStaticFolder } from './static-folder.ts';
import { readLessonSummaries } from './course-time-estimates.ts';

/** Builds the incident drill as one self-contained HTML file, which works without a server. */
export async function buildStandaloneDrill(): Promise<string> {
  const worker = await bundle('src/features/incident-night/worker.entry.ts');
  const page = await bundle('src/components/incident-night/standalone.entry.tsx', {
    WORKER: JSON.stringify(worker.js),
    LESSONS: JSON.stringify(readLessonSummaries()),
  });
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Incident drill | Lockstep</title>
<style>${page.css}</style>
<div id="page"><noscript>This drill simulates a cluster in your browser, so it needs JavaScript.</noscript></div>
<script>${page.js.replaceAll('</script', String.raw`<\/script`)}</script>
</html>
`;
}

async function bundle(
  entry: string,
  define: Record<string, string> = {},
): Promise<{ js: string; css: string }> {
  const { outputFiles } = await build({
    entryPoints: [`${repoRoot}/${entry}`],
    outdir: repoRoot,
    bundle: true,
    minify: true,
    format: 'iife',
    target: 'es2022',
    jsx: 'automatic',
    legalComments: 'inline',
    logLevel: 'warning',
    define: { 'process.env.NODE_ENV': '"production"', ...define },
    write: false,
  });
  const textOf = (ending: string) => outputFiles.find(({ path }) => path.endsWith(ending))?.text ?? '';
  return { js: textOf('.js'), css: textOf('.css') };
}

export default function incidentNightBundlePlugin({ baseUrl }: LoadContext): Plugin {
  const folder = `${generatedStaticFolder}/one-file`;
  const write = async () => {
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/incident-night.html`, await buildStandaloneDrill());
  };
  return {
    name: 'lockstep-one-file',
    ...(isDevServer
      ? { configureWebpack: () => generateOnFirstRequestConfig(`${baseUrl}one-file/`, write) }
      : { loadContent: write }),
  };
}
