import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterEach, expect, it, vi } from 'vitest';
import { engines, formatEngineList, requirePrerequisites } from './engine-registry.ts';
import { findPrerequisite, natsServer } from './prerequisites.ts';

afterEach(() => vi.unstubAllEnvs());

it.each(engines.map(({ name }) => name))('%s has its file', (name) => {
  expect(existsSync(new URL(`./engines/${name}.ts`, import.meta.url))).toBe(true);
});

it('prefers a server that an environment variable names', () => {
  const here = fileURLToPath(import.meta.url);
  vi.stubEnv('NATS_SERVER', here);
  expect(findPrerequisite(natsServer)).toBe(here);
});

it('explains how to install a missing prerequisite', () => {
  const engine = {
    ...engines.find(({ name }) => name === 'nats')!,
    programs: [{ ...natsServer, candidatePaths: () => [] }],
  };
  expect(() => requirePrerequisites(engine)).toThrow(
    /^NATS JetStream cannot run on this computer yet\.\n +To get the NATS server:\n +.+\n +If you have it elsewhere, set NATS_SERVER to its path\.$/,
  );
});

it('keeps installation commands within 80 columns', () => {
  const lines = engines.flatMap(({ programs }) =>
    programs.flatMap(({ installCommands: get }) =>
      Object.values(get).flatMap((commands) => commands.split('\n')),
    ),
  );
  expect(lines.filter((line) => `    ${line}`.length > 80)).toEqual([]);
  expect(
    formatEngineList(80)
      .split('\n')
      .filter((line) => line.length > 80),
  ).toEqual([]);
});
