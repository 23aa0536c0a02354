/**
 * Docusaurus loads its configuration with jiti, which compiles each imported file with Babel. The plugins import about
 * 300 files, including the simulator, and that took 8 seconds. esbuild bundles them in a fraction of a second.
 */
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import { readCached, writeCached } from '../../lib/node/cache-file.ts';
import { readText } from '../../lib/node/read-text.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { modificationStamp } from '../../lib/node/modification-stamp.ts';

interface CachedBundle {
  readonly code: string;
  /** The bundled files, relative to the repository root. */
  readonly inputs: readonly string[];
  /** The `modificationStamp` of the inputs. */
  readonly stamp: string;
}

/**
 * Bundles a module for Node and evaluates it. The bundle is cached in `.lockstep/built` until one of its files changes.
 *
 * @param entry a path relative to the repository root
 * @returns the module's exports
 */
export async function importBundled<Exports>(entry: string): Promise<Exports> {
  const cacheFile = `${repoRoot}/.lockstep/built/bundle-${entry.replaceAll('/', '-')}.json`;
  let bundle = JSON.parse(readCached(cacheFile) ?? 'null') as CachedBundle | null;
  if (!bundle || bundle.stamp !== modificationStamp(bundle.inputs)) {
    bundle = await buildBundle(entry);
    writeCached(cacheFile, JSON.stringify(bundle));
  }
  const module = { exports: {} as Exports };
  const evaluate = compileFunction(bundle.code, ['module', 'require'], { filename: `bundle of ${entry}` });
  evaluate(module, createRequire(`${repoRoot}/${entry}`));
  return module.exports;
}

async function buildBundle(entry: string): Promise<CachedBundle> {
  const { build } = await import('esbuild');
  const { outputFiles, metafile } = await build({
    absWorkingDir: repoRoot,
    entryPoints: [entry],
    bundle: true,
    platform: 'node',
    format: 'cjs',
    // Without esbuild's default condition, `module`, `#settings` is validated as it is in Node.
    conditions: [],
    // These packages load binaries or data from their own folders.
    external: ['esbuild', 'subset-font', 'typescript'],
    // Code from `compileFunction` can't use `import()`, so esbuild turns it into a lazy `require`.
    supported: { 'dynamic-import': false },
    metafile: true,
    write: false,
    logLevel: 'warning',
    plugins: [
      {
        name: 'keep-import-meta-url',
        setup({ onLoad }) {
          onLoad({ filter: /\.ts$/ }, ({ path }) => ({
            contents: readText(path).replaceAll('import.meta.url', JSON.stringify(pathToFileURL(path))),
            loader: 'ts',
          }));
        },
      },
    ],
  });
  // esbuild appends import attributes to a path: `package.json with { type: 'json' }`.
  const bundled = Object.keys(metafile.inputs).map((path) => path.replace(/ with \{.*/, ''));
  const inputs = [...bundled, 'package.json', 'src/plugins/bundler/import-bundled.ts'];
  return { code: outputFiles[0]!.text, inputs, stamp: modificationStamp(inputs) };
}
