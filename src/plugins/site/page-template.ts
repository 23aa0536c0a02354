import { createRequire } from 'node:module';

const template = createRequire(import.meta.url)('@docusaurus/core/lib/ssg/ssgTemplate.html.js') as {
  readonly default: string;
};
const script = /<script src="(.+)" defer><\/script>/;
const end = '<%~ it.postBodyTags %>';
if (!script.test(template.default) || !template.default.includes(end))
  throw new Error('Docusaurus has changed its template: adapt src/plugins/site/page-template.ts.');

/** Marks an inline script that the template removes from lesson pages. */
export const omitInLessonsAttribute = 'data-not-in-lessons';

const isLesson = `it.htmlAttributes.includes('docs-doc-page')`;

/**
 * Docusaurus's HTML template, with its script tags turned into links, so that
 * src/features/bootstrap/deferred-hydration.ts decides when they run. A lesson doesn't fetch them until its
 * text and fonts have loaded.
 */
export const deferredScriptsHtmlTemplate = template.default
  .replace(script, `<link <% if (!${isLesson}) { %>rel="preload"<% } %> as="script" href="$1" data-bundle>`)
  .replace(
    end,
    `<%~ ${isLesson} ? it.postBodyTags.replace(/<script ${omitInLessonsAttribute}>.*?<\\/script>/s, '') : it.postBodyTags %>`,
  );
