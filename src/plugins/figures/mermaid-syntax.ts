import { createRequire } from 'node:module';

/** @returns Mermaid's message if it can't parse the diagram */
export async function findMermaidError(source: string): Promise<string | undefined> {
  // Mermaid's parsers sanitize labels and read colors with the DOM.
  const { window } = new (createRequire(import.meta.url)('jsdom').JSDOM)();
  const globals = { window, document: window.document, Option: window.Option };
  Object.assign(globalThis, globals);
  try {
    const { default: mermaid } = await import('mermaid');
    return await mermaid.parse(source).then(
      () => undefined,
      (error: Error) => error.message,
    );
  } finally {
    for (const name of Object.keys(globals)) Reflect.deleteProperty(globalThis, name);
  }
}
