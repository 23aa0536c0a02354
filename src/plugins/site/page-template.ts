import { createRequire } from 'node:module';

const template = createRequire(import.meta.url)('@docusaurus/core/lib/ssg/ssgTemplate.html.js') as {
  readonly default: string;
};
const end = '<%~ it.postBodyTags %>';
if (!template.default.includes(end))
  throw new Error('Docusaurus has changed its template: adapt src/plugins/site/page-template.ts.');

/** Marks an inline script that the template removes from lesson pages. */
export const omitInLessonsAttribute = 'data-not-in-lessons';

const isLesson = `it.htmlAttributes.includes('docs-doc-page')`;

/** Docusaurus's HTML template, which leaves the marked script out of lessons. */
export const htmlTemplate = template.default.replace(
  end,
  `<%~ ${isLesson} ? it.postBodyTags.replace(/<script ${omitInLessonsAttribute}>.*?<\\/script>/s, '') : it.postBodyTags %>`,
);
