import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { likelyCauses } from './diagnose.ts';

it('refers to lessons by their current paths and titles', () => {
  const files = readdirSync(`${repoRoot}/docs`, { recursive: true, encoding: 'utf8' });
  const urlOf = (file: string) => `/${file.replaceAll('\\', '/')}`.replaceAll(/\/\d+-/g, '/');
  for (const { lesson } of Object.values(likelyCauses)) {
    const file = files.find((other) => urlOf(other) === `${lesson.path}index.mdx`);
    expect(file, lesson.path).toBeDefined();
    expect(/^title: (.*)/m.exec(readFileSync(`${repoRoot}/docs/${file}`, 'utf8'))?.[1]).toBe(lesson.title);
  }
});
