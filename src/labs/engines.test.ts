import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterEach, expect, it, vi } from 'vitest';
import { engines, listEngines, requirePrograms } from './engines.ts';
import { find, natsServer } from './prerequisites.ts';

afterEach(() => vi.unstubAllEnvs());

it.each(engines.map(({ name }) => name))('%s has its file', (name) => {
  expect(existsSync(new URL(`./engines/${name}.ts`, import.meta.url))).toBe(true);
});

it('prefers a server that an environment variable names', () => {
  const here = fileURLToPath(import.meta.url);
  vi.stubEnv('NATS_SERVER', here);
  expect(find(natsServer)).toBe(here);
});

it('says how to get what is missing', () => {
  const engine = {
    ...engines.find(({ name }) => name === 'nats')!,
    programs: [{ ...natsServer, places: () => [] }],
  };
  expect(() => requirePrograms(engine)).toThrow(
    /^NATS JetStream cannot run on this computer yet\.\n +To get the NATS server:\n +.+\n +If you have it elsewhere, set NATS_SERVER to its path\.$/,
  );
});

it('writes commands that a terminal of 80 columns does not break', () => {
  const lines = engines.flatMap(({ programs }) =>
    programs.flatMap(({ get }) => Object.values(get).flatMap((commands) => commands.split('\n'))),
  );
  expect(lines.filter((line) => `    ${line}`.length > 80)).toEqual([]);
  expect(
    listEngines(80)
      .split('\n')
      .filter((line) => line.length > 80),
  ).toEqual([]);
});
