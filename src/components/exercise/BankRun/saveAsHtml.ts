import { saveAsFile } from '../../ui/saveAsFile.ts';

/** Downloads an element as a self-contained HTML file, with the styles and fonts that it uses. */
export async function saveAsHtml(element: Element, title: string, name: string): Promise<void> {
  const rules = [...document.styleSheets].map((sheet) => rulesFor(element, sheet.cssRules)).join('\n');
  const content = `<!doctype html>
<html lang="en" data-theme="light">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${title}</title>
<style>${await withFonts(rules)}
@media screen { body { padding: 0 20px 48px } }</style>
</head>
<body>${withAbsoluteLinks(element).outerHTML}</body>
</html>
`;
  saveAsFile({ name, content, type: 'text/html' });
}

/** The CSS rules that match an element, its descendants or its ancestors. */
function rulesFor(element: Element, rules: CSSRuleList): string {
  return [...rules]
    .map((rule) => {
      if (rule instanceof CSSFontFaceRule) return isLoaded(rule) ? rule.cssText : '';
      if (rule instanceof CSSStyleRule) return applies(element, rule.selectorText) ? rule.cssText : '';
      if (!(rule instanceof CSSMediaRule)) return '';
      const inside = rulesFor(element, rule.cssRules);
      return inside && `@media ${rule.conditionText} {${inside}}`;
    })
    .filter(Boolean)
    .join('\n');
}

function applies(element: Element, selector: string): boolean {
  const elements = selector.replace(/::[\w-]+/g, '') || '*';
  try {
    return element.closest(elements) !== null || element.querySelector(elements) !== null;
  } catch {
    return false; // Removing the pseudo-element can leave an invalid selector, as in `a, ::selection`.
  }
}

const firstUrlIn = (css: string): string | undefined => /url\("?([^")]+)"?\)/.exec(css)?.[1];

const isLoaded = ({ cssText }: CSSFontFaceRule): boolean => {
  const url = firstUrlIn(cssText);
  return performance.getEntriesByType('resource').some(({ name }) => url !== undefined && name.endsWith(url));
};

/** Inlines the fonts as data URLs. A font that fails to load is left out. */
async function withFonts(css: string): Promise<string> {
  const found = new Set(css.match(/url\("?[^")]+\.woff2"?\)/g));
  const fonts = await Promise.all(
    [...found].map(async (url) => [url, await fetchAsDataUrl(firstUrlIn(url)!).catch(() => '')] as const),
  );
  return fonts.reduce((text, [url, data]) => text.replaceAll(url, `url("${data}")`), css);
}

async function fetchAsDataUrl(url: string): Promise<string> {
  const file = await (await fetch(url)).blob();
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error!);
    reader.readAsDataURL(file);
  });
}

/** Clones an element and makes its links absolute. */
function withAbsoluteLinks(element: Element): Element {
  const copy = element.cloneNode(true) as Element;
  const links = element.querySelectorAll('a');
  copy.querySelectorAll('a').forEach((link, index) => link.setAttribute('href', links[index]!.href));
  return copy;
}
