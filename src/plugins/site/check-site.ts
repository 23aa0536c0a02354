/** Finds what would break the site's pages, with Docusaurus's own compiler and link checker, but without bundling. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { extname, resolve } from 'node:path';
import type { Options } from '@docusaurus/mdx-loader';
import type { DocMetadata, LoadedContent } from '@docusaurus/plugin-content-docs';
import type { Props } from '@docusaurus/types';
import { enabledExerciseIds, enabledLessonFiles } from '../../catalogue/course-settings.ts';
import { findBrokenExercises } from '../../catalogue/exercise-problems.ts';
import { exerciseAnchor, exercisePath } from '../../features/course/catalogue-types-and-paths.ts';
import { describeCauses } from '../../lib/node/content-error.ts';
import { attributeOf, importsInPage, nodesIn, type MarkdownNode } from '../../lib/node/parse-markdown.ts';
import { readText } from '../../lib/node/read-text.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readContent } from '../exercises/exercise-pages.ts';
import { findMermaidError } from '../figures/mermaid-syntax.ts';
import { authoredFiles } from '../markdown/authored-files.ts';
import { findFrontMatterProblems } from '../markdown/front-matter.ts';
import { importedPartials } from '../search/plain-text-lessons.ts';
import { diagramsInScript, findRenderProblems, readGlobalComponents } from './check-jsx.ts';

const load = createRequire(import.meta.url);

type Page = Pick<DocMetadata, 'source' | 'frontMatter' | 'permalink'>;

interface CompiledNode extends MarkdownNode {
  readonly data?: { readonly id?: string };
}

/** @returns a message for each mistake in a page, and one each for the broken links and anchors */
export async function findSiteProblems(): Promise<string[]> {
  const problems = findFrontMatterProblems(repoRoot);
  const reported = () => problems.map((problem) => problem.split(':')[0]);
  const { DEFAULT_PARSE_FRONT_MATTER: parse } = load('@docusaurus/utils');
  const { validateDocFrontMatter } = load(
    `${repoRoot}/node_modules/@docusaurus/plugin-content-docs/lib/frontMatter.js`,
  );
  for (const file of enabledLessonFiles(repoRoot).filter((file) => !reported().includes(file)))
    await parse({ fileContent: readText(`${repoRoot}/${file}`) })
      .then(({ frontMatter }: Page) => validateDocFrontMatter(frontMatter))
      .catch((error: Error) => problems.push(`${file}: ${error.message}`));
  process.env['LOCKSTEP_REPORTED_PAGES'] = reported().join('|');
  await compilePages(problems).catch((error: unknown) => problems.push(describeCauses(error)));
  if (problems.length === 0 && findBrokenExercises(repoRoot, { thorough: true }).size === 0) readContent();
  return [...new Set(problems)];
}

/** Adds what it finds to `problems`. */
async function compilePages(problems: string[]): Promise<void> {
  const { props } = (await load('@docusaurus/core/lib/server/site.js').loadSite({ siteDir: repoRoot })) as {
    props: Props;
  };
  const components = readGlobalComponents();
  const reportMissing = ({ sourceFilePath, node }: { sourceFilePath: string; node: MarkdownNode }) => {
    problems.push(
      `${sourceFilePath}:${node.position?.start.line}: there is no file “${node.url}”. Correct the path.`,
    );
    // Docusaurus doesn't check a URL with this protocol again.
    return 'pathname:///';
  };
  const hooks = { onBrokenMarkdownLinks: reportMissing, onBrokenMarkdownImages: reportMissing };
  const markdownConfig = { ...props.siteConfig.markdown, hooks };
  let tree: MarkdownNode;
  let diagrams: MarkdownNode[];
  const keepDiagrams = () => (root: MarkdownNode) => {
    tree = root;
    // Copies, because Docusaurus replaces a code block's fields.
    diagrams = nodesIn(root)
      .filter(({ lang, name }) => lang === 'mermaid' || name === 'Mermaid')
      .map((node) => ({ ...node }));
  };
  const [docsPlugin, pagesPlugin] = ['docs', 'pages'].map((kind) => {
    const plugin = props.plugins.find(({ name }) => name === `docusaurus-plugin-content-${kind}`)!;
    const config = plugin.configureWebpack!({}, false, {} as never, plugin.content);
    const [{ options }] = (config as unknown as { module: { rules: [{ use: [{ options: Options }] }] } })
      .module.rules[0].use;
    const beforeDefaultRemarkPlugins = [...options.beforeDefaultRemarkPlugins!, keepDiagrams];
    return {
      content: plugin.content,
      options: { ...options, markdownConfig, processors: undefined, beforeDefaultRemarkPlugins },
    };
  });

  async function checkDiagram(file: string, line: number | undefined, source: string | undefined) {
    const error = source !== undefined && (await findMermaidError(source));
    if (error) problems.push(`${file}:${line}: the Mermaid diagram is invalid. ${error}`);
  }

  /** @returns the nodes of the page and its partials, after all plugins have run */
  async function compile(file: string, frontMatter: object): Promise<CompiledNode[]> {
    const { options } = file.startsWith('docs/') ? docsPlugin! : pagesPlugin!;
    const filePath = resolve(repoRoot, file);
    const previous = tree;
    try {
      await load('@docusaurus/mdx-loader/lib/utils.js').compileToJSX({
        filePath,
        fileContent: readText(filePath),
        frontMatter,
        options,
        compilerName: 'server',
      });
    } catch (error) {
      const cause = (error as Error).cause ?? error;
      for (const { line, message } of cause instanceof AggregateError ? cause.errors : [cause])
        problems.push(`${file}${line ? `:${line}` : ''}: ${message}`);
      // Unless the page couldn't be parsed, the rest of it can still be checked.
      if (tree === previous) return [];
    }
    const nodes = nodesIn(tree);
    for (const node of diagrams)
      await checkDiagram(file, node.position?.start.line, node.value ?? attributeOf(node, 'value'));
    for (const { line, message } of findRenderProblems(tree, components))
      problems.push(`${file}:${line}: ${message}`);
    for (const { from } of importsInPage(tree))
      if (from.startsWith('.') && /^\.\w+$/.test(extname(from)) && !existsSync(resolve(filePath, '..', from)))
        problems.push(`${file}: it imports ${from}, which doesn’t exist.`);
    for (const partial of importedPartials(tree, file).values()) nodes.push(...(await compile(partial, {})));
    return nodes;
  }

  for (const file of authoredFiles().filter((file) => !/\.mdx?$/.test(file))) {
    const code = readText(`${repoRoot}/${file}`);
    if (code.includes('<Mermaid'))
      for (const { line, source } of diagramsInScript(code)) await checkDiagram(file, line, source);
  }

  const collectedLinks: Record<string, { links: string[]; anchors: string[] }> = {};
  const { docs } = (docsPlugin!.content as LoadedContent).loadedVersions[0]!;
  const home = { source: 'docs/core-module/_home.mdx', frontMatter: {}, permalink: '/' };
  const otherPages = (pagesPlugin!.content as Page[]).filter(({ source }) => /\.mdx?$/.test(source));
  for (const { source, frontMatter, permalink } of [home, ...docs, ...otherPages]) {
    const nodes = await compile(source.replace('@site/', ''), frontMatter);
    if (nodes.length > 0)
      collectedLinks[permalink.replace(/\/?$/, '/')] = {
        links: nodes.flatMap(internalLinkOf),
        anchors: nodes.flatMap(anchorOf),
      };
  }
  for (const [page, collected] of Object.entries(collectedLinks))
    collected.links = collected.links.map((link) => {
      const { pathname, hash } = new URL(link, `https://site${page}`);
      const path = pathname.replace(/\/?$/, '/');
      // Only a build knows the anchors of a page that isn't Markdown.
      return decodeURI(path) in collectedLinks ? path + hash : path;
    });
  const exercises = enabledExerciseIds(repoRoot).map((id) => ({ path: exercisePath(id), exact: true }));
  // Broken links would otherwise hide broken anchors.
  for (const other of ['onBrokenAnchors', 'onBrokenLinks'])
    await load('@docusaurus/core/lib/server/brokenLinks.js')
      .handleBrokenLinks({
        ...props.siteConfig,
        [other]: 'ignore',
        collectedLinks,
        routes: [...exercises, ...props.routes],
      })
      .catch((error: unknown) =>
        problems.push(describeCauses(error).replace(/\nPlease check[\s\S]*?Exhaustive.*\n/, '')),
      );
}

/** The values of an attribute in a plain Markdown page's HTML. @param names a regular expression */
const inHtml = ({ type, value }: MarkdownNode, names: string): string[] =>
  (type === 'html' && value!.match(new RegExp(`(?<=<\\w[^<>]*\\s(?:${names})=["'])[^"']+`, 'g'))) || [];

function internalLinkOf(node: MarkdownNode): string[] {
  const url = node.type === 'link' ? node.url : node.name === 'Link' ? attributeOf(node, 'to') : undefined;
  return (url ? [url] : inHtml(node, 'href')).filter((url) => !/^([a-z][\w+.-]*:|\/\/)/i.test(url));
}

function anchorOf(node: CompiledNode): string[] {
  if (node.name === 'Recap' || node.name === 'Sources') return [node.name.toLowerCase()];
  const id = node.data?.id ?? attributeOf(node, 'id');
  return id === undefined ? inHtml(node, 'id|name') : [node.name === 'Exercise' ? exerciseAnchor(id) : id];
}
