/** Makes text literal in HTML, Markdown and MDX, by replacing their special characters with character references. */
export const escapeMarkup = (text: string): string =>
  text.replace(/[&<>{}[\]\\*_`]/g, (character) => `&#${character.charCodeAt(0)};`);
