import { micromark } from 'micromark';

/**
 * Renders a stub's task as HTML. The task is the first comment, in Markdown. A scenario's comment lines start
 * with `#`.
 */
export function renderTaskHtml(stub: string): string {
  const [, comment = '', lines = ''] = /^((?:#.*\n)+)|\/\*\*([\s\S]*?)\*\//.exec(stub) ?? [];
  return micromark(comment.replace(/^# ?/gm, '') + lines.replace(/^ *\* ?/gm, ''));
}
