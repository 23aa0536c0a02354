import { micromark } from 'micromark';

/** The first comment of a stub is its task, in Markdown. The lines of a scenario's comment begin with `#`. */
export function taskOf(stub: string): string {
  const [, comment = '', lines = ''] = /^((?:#.*\n)+)|\/\*\*([\s\S]*?)\*\//.exec(stub) ?? [];
  return micromark(comment.replace(/^# ?/gm, '') + lines.replace(/^ *\* ?/gm, ''));
}
