/**
 * A no-op in the browser, because the server's HTML is already highlighted. This keeps Prism, a sixth of a
 * Docusaurus page's JavaScript, out of the main bundle.
 */
export const highlightNow = (_code: string, _file?: string): string => '';
