/** The lines between `// BEGIN SWITCH: name` and `// END SWITCH`, without their common indent. */
export function extractMarkedLines(source: string, name: string): string | undefined {
  const marked = new RegExp(String.raw`^( *)// BEGIN SWITCH: ${name}\n([\s\S]*?)\n *// END SWITCH$`, 'm');
  const [, indent = '', lines] = marked.exec(source) ?? [];
  return lines?.replaceAll(new RegExp(`^${indent}`, 'gm'), '');
}
