import type { Options, ThemeConfig } from '@docusaurus/preset-classic';
import type { Config } from '@docusaurus/types';
import { withChapterSummary } from './src/plugins/chapter-summary.ts';
import { fontFolder } from './src/plugins/fonts.ts';
import { withFacts } from './src/plugins/facts.ts';
import { withGlossary } from './src/plugins/glossary.ts';
import { pageTemplate } from './src/plugins/page-template.ts';
import remarkAnswers from './src/plugins/remark-answers.ts';
import remarkLessonFiles from './src/plugins/remark-lesson-files.ts';
import remarkMermaid from './src/plugins/remark-mermaid.ts';
import remarkTerms from './src/plugins/remark-terms.ts';
import { numberedSidebar } from './src/plugins/sidebar.ts';
import { redirects } from './src/features/course/renamed.ts';

export default {
  title: 'Lockstep',
  tagline: 'An interactive course on replicated state machines and distributed consensus',
  favicon: 'img/mark.svg',
  url: process.env['LOCKSTEP_URL'] ?? 'https://lockstep.example',
  baseUrl: process.env['LOCKSTEP_BASE_URL'] ?? '/',
  trailingSlash: true,
  future: {
    faster: true,
    // Not the cascade layers: their polyfill gives Infima precedence over the site's own style sheet.
    v4: {
      removeLegacyPostBuildHeadAttribute: true,
      fasterByDefault: true,
      mdx1CompatDisabledByDefault: true,
    },
  },
  ssrTemplate: pageTemplate,
  staticDirectories: ['static', fontFolder()],
  onBrokenLinks: 'throw',
  onBrokenAnchors: 'throw',
  markdown: {
    hooks: { onBrokenMarkdownLinks: 'throw', onBrokenMarkdownImages: 'throw' },
    // An editor on Windows may have saved other line ends, and figures are identified by a hash of their text.
    preprocessor: ({ fileContent, filePath }) =>
      withFacts(withGlossary(withChapterSummary(fileContent.replaceAll('\r\n', '\n'), filePath))),
  },
  plugins: [
    ...[
      'bundling',
      'sandbox-bundles',
      'typecheck-worker',
      'exercises',
      'fonts',
      'disk',
      'cluster-lab-presets',
      'lazy-assets',
      'offline',
      'incident-night-bundle',
      'reveal-answers-script',
      'review',
      'team',
    ].map((name) => `./src/plugins/${name}.ts`),
    ['@docusaurus/plugin-client-redirects', { redirects: redirects() }],
  ],
  presets: [
    [
      'classic',
      {
        blog: false,
        docs: {
          routeBasePath: '/',
          sidebarPath: './sidebars.ts',
          sidebarItemsGenerator: numberedSidebar,
          remarkPlugins: [remarkAnswers, remarkMermaid, remarkLessonFiles, remarkTerms],
        },
        theme: { customCss: './src/css/custom.css' },
      } satisfies Options,
    ],
  ],
  clientModules: ['./src/theme/decodableHash.ts', './src/theme/surviveTranslation.ts'],
  themeConfig: {
    image: 'img/card.png',
    colorMode: { respectPrefersColorScheme: true },
    navbar: {
      title: 'Lockstep',
      logo: { alt: '', src: 'img/mark.svg', width: 26, height: 26 },
      items: [
        { type: 'docSidebar', sidebarId: 'course', label: 'Lessons', position: 'left' },
        {
          label: 'Practice',
          position: 'left',
          items: [
            { to: '/lab/', label: 'Cluster lab' },
            { to: '/hunts/', label: 'Bug hunts' },
            { to: '/review/', label: 'Review' },
            { to: '/guide/', label: 'Guide to the tools' },
            { to: '/your-run/', label: 'Capstone test run' },
          ],
        },
        {
          label: 'Teams',
          position: 'left',
          items: [
            { to: '/team/', label: 'Team guide' },
            { to: '/incident-night/', label: 'Incident drill' },
            { to: '/the-bad-night/', label: 'On-call runbook' },
          ],
        },
        { to: '/glossary/', label: 'Glossary', position: 'left' },
        { to: '/progress/', label: 'Progress', position: 'left' },
        { type: 'custom-shortcuts', position: 'right' },
      ],
    },
    footer: {
      links: [
        { label: 'Guide', to: '/guide/' },
        { label: 'Glossary', to: '/glossary/' },
      ],
      copyright: 'Code under the Apache License 2.0, prose and figures under CC BY 4.0.',
    },
    docs: { sidebar: { hideable: false } },
    tableOfContents: { minHeadingLevel: 2, maxHeadingLevel: 2 },
  } satisfies ThemeConfig,
} satisfies Config;
