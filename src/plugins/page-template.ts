import { createRequire } from 'node:module';

const template = createRequire(import.meta.url)('@docusaurus/core/lib/ssg/ssgTemplate.html.js') as {
  readonly default: string;
};
const script = /<script src="(.+)" defer><\/script>/;
const end = '<%~ it.postBodyTags %>';
if (!script.test(template.default) || !template.default.includes(end))
  throw new Error('Docusaurus has changed its template: adapt src/plugins/page-template.ts.');

/** The attribute of a script that no lesson needs. */
export const notInLessons = 'data-not-in-lessons';

const isLesson = `it.htmlAttributes.includes('docs-doc-page')`;

/**
 * Docusaurus's own template, except that src/features/bootstrap/deferred-hydration.ts decides when its scripts run. A lesson does not
 * fetch them before its text and fonts are there.
 */
export const pageTemplate = template.default
  .replace(script, `<link <% if (!${isLesson}) { %>rel="preload"<% } %> as="script" href="$1" data-bundle>`)
  .replace(
    end,
    `<%~ ${isLesson} ? it.postBodyTags.replace(/<script ${notInLessons}>.*?<\\/script>/s, '') : it.postBodyTags %>`,
  );
