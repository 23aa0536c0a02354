import { Prism } from 'prism-react-renderer';
import { isScenarioFile, tokenizeScenarioLine } from './scenarioTokens.ts';

type Token = Prism.Token;

/** Code as HTML: one `<span class="line">` for each line, and a span for each token. */
export function highlight(code: string, file = ''): string {
  if (isScenarioFile(file)) return highlightScenario(code);
  return isSafeToHighlight(code)
    ? highlightTypeScript(code)
    : asLines(code.replace(/\n$/, '').split('\n').map(escape));
}

/** One line of a TypeScript excerpt as HTML. The start of its block comment can be on another line. */
export const highlightLine = (line: string): string =>
  /^\s*\*(\s|\/|$)/.test(line) ? span(line, ['comment']) : highlight(line);

/**
 * Prism's patterns take quadratic time on a long word, and a shared link can contain one of 200,000
 * characters, which would freeze the tab for minutes. Such code isn't handwritten, so it isn't highlighted.
 */
const isSafeToHighlight = (code: string): boolean => code.length <= 50_000 && !/[^\n]{400}/.test(code);

function highlightScenario(code: string): string {
  return asLines(
    code
      .replace(/\n$/, '')
      .split('\n')
      .map((line) => {
        let [html, done] = ['', 0];
        for (const { kind, from, to } of tokenizeScenarioLine(line)) {
          html += escape(line.slice(done, from)) + span(line.slice(from, to), [kind]);
          done = to;
        }
        return html + escape(line.slice(done));
      }),
  );
}

function highlightTypeScript(code: string): string {
  const lines = [''];
  const write = (text: string, types: readonly string[]) => {
    text.split('\n').forEach((part, index) => {
      if (index > 0) lines.push('');
      if (part) lines[lines.length - 1] += types.length > 0 ? span(part, types) : escape(part);
    });
  };
  const walk = (tokens: Prism.TokenStream, types: readonly string[]): void => {
    if (typeof tokens === 'string') return write(tokens, types);
    if (Array.isArray(tokens)) return tokens.forEach((token) => walk(token, types));
    const { type, alias, content } = tokens as Token;
    walk(content, [...types, type, ...(alias ? [alias].flat() : [])]);
  };
  walk(Prism.tokenize(code.replace(/\n$/, ''), Prism.languages['typescript']!), []);
  return asLines(lines);
}

const asLines = (lines: readonly string[]) =>
  lines.map((line) => `<span class="line">${line}\n</span>`).join('');

const span = (text: string, types: readonly string[]) =>
  `<span class="token ${types.join(' ')}">${escape(text)}</span>`;

const escape = (text: string) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
