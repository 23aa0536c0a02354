import { saveAsFile } from '../../ui/saveAsFile.ts';

/** Saves a part of this page as one HTML file, with the styles and fonts that it uses. */
export async function savePage(part: Element, title: string, name: string): Promise<void> {
  const rules = [...document.styleSheets].map((sheet) => rulesFor(part, sheet.cssRules)).join('\n');
  const content = `<!doctype html>
<html lang="en" data-theme="light">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${title}</title>
<style>${await withFonts(rules)}
@media screen { body { padding: 0 20px 48px } }</style>
</head>
<body>${withWholeLinks(part).outerHTML}</body>
</html>
`;
  saveAsFile({ name, content, type: 'text/html' });
}

/** The rules that apply to an element, to what is in it, or to the whole page. */
function rulesFor(part: Element, rules: CSSRuleList): string {
  return [...rules]
    .map((rule) => {
      if (rule instanceof CSSFontFaceRule) return isLoaded(rule) ? rule.cssText : '';
      if (rule instanceof CSSStyleRule) return applies(part, rule.selectorText) ? rule.cssText : '';
      if (!(rule instanceof CSSMediaRule)) return '';
      const inside = rulesFor(part, rule.cssRules);
      return inside && `@media ${rule.conditionText} {${inside}}`;
    })
    .filter(Boolean)
    .join('\n');
}

function applies(part: Element, selector: string): boolean {
  const elements = selector.replace(/::[\w-]+/g, '') || '*';
  try {
    return part.closest(elements) !== null || part.querySelector(elements) !== null;
  } catch {
    return false; // what is left of the selector is none, as of `a, ::selection`
  }
}

const addressIn = (css: string): string | undefined => /url\("?([^")]+)"?\)/.exec(css)?.[1];

const isLoaded = ({ cssText }: CSSFontFaceRule): boolean => {
  const address = addressIn(cssText);
  return performance
    .getEntriesByType('resource')
    .some(({ name }) => address !== undefined && name.endsWith(address));
};

/** Puts the fonts into the style sheet. Without the network, the text uses others. */
async function withFonts(css: string): Promise<string> {
  const found = new Set(css.match(/url\("?[^")]+\.woff2"?\)/g));
  const fonts = await Promise.all(
    [...found].map(async (url) => [url, await dataOf(addressIn(url)!).catch(() => '')] as const),
  );
  return fonts.reduce((text, [url, data]) => text.replaceAll(url, `url("${data}")`), css);
}

async function dataOf(address: string): Promise<string> {
  const file = await (await fetch(address)).blob();
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error!);
    reader.readAsDataURL(file);
  });
}

/** A copy whose links lead to the site from anywhere. */
function withWholeLinks(part: Element): Element {
  const copy = part.cloneNode(true) as Element;
  const links = part.querySelectorAll('a');
  copy.querySelectorAll('a').forEach((link, nth) => link.setAttribute('href', links[nth]!.href));
  return copy;
}
