import { isInDisabledChapter } from '../catalogue/course-settings.ts';
import { formatColumns, wordWrap } from '../lib/text/word-wrap.ts';
import {
  aeronJar,
  etcdServer,
  findPrerequisite,
  java,
  jdk,
  kafkaLibraries,
  maven,
  natsServer,
  currentPlatform,
  type Prerequisite,
} from './prerequisites.ts';

export interface EngineInfo {
  /** The name on the command line, which is also the name of its module in `engines/`. */
  readonly name: string;
  readonly title: string;
  readonly description: string;
  /** The software that must be installed. */
  readonly programs: readonly Prerequisite[];
  /** Whether it needs a client library from `src/labs/package.json`. */
  readonly client: boolean;
  /** The disk space that a run needs. */
  readonly megabytes: number;
}

/** All engines, in the order in which `npm run lab` lists them. */
export const engines: readonly EngineInfo[] = [
  {
    name: 'raft',
    title: 'Raft',
    description: 'your own server or the course’s, with real disks and a real network',
    programs: [],
    client: false,
    megabytes: 100,
  },
  {
    name: 'nats',
    title: 'NATS JetStream',
    description: 'a stream replicated across three servers',
    programs: [natsServer],
    client: true,
    megabytes: 100,
  },
  {
    name: 'etcd',
    title: 'etcd',
    description: 'the key-value store of Kubernetes, built on Raft',
    programs: [etcdServer],
    client: false,
    megabytes: 600,
  },
  {
    name: 'kafka',
    title: 'Apache Kafka',
    description: 'a topic replicated across three brokers',
    programs: [java, kafkaLibraries],
    client: true,
    megabytes: 100,
  },
  {
    name: 'aeron',
    title: 'Aeron Cluster',
    description: 'a Raft-based Java cluster that passes each command to your state machine',
    programs: [jdk, aeronJar],
    client: false,
    megabytes: 1_000,
  },
];

/** It isn't an engine for the learner's code, and has no module in `engines/`: see java-starter-lab.ts. */
export const javaStarterLab: EngineInfo = {
  name: 'aeron-java',
  title: 'The Java starter project',
  description: 'which runs its own bank account on Aeron Cluster',
  programs: [jdk, maven],
  client: false,
  megabytes: 200,
};

/** The output of `npm run lab`: which engines are ready, and how to install the others. */
export const formatEngineList = (columns: number): string =>
  [
    wordWrap(
      'npm run lab -- <engine> runs your bank account on three real servers and kills one of them.' +
        (isInDisabledChapter('capstone')
          ? ''
          : ' With --capstone, it runs the capstone bank and audits its balances.'),
      columns,
    ),
    ...[...engines, javaStarterLab].flatMap(({ name, title, description, programs }) => {
      const missing = programs.filter((program) => findPrerequisite(program) === undefined);
      const state = missing.length === 0 ? 'ready' : 'missing';
      return [
        '',
        formatColumns([[`${name.padEnd(10)} ${state.padEnd(7)}`, `${title}, ${description}`]], columns),
        ...missing.map(installInstructions),
      ];
    }),
  ].join('\n');

/** @throws Error with installation instructions if a prerequisite is missing */
export function requirePrerequisites({ title, programs }: EngineInfo): void {
  const missing = programs.filter((program) => findPrerequisite(program) === undefined);
  if (missing.length === 0) return;
  throw new Error(
    `${title} cannot run on this computer yet.\n${missing.map(installInstructions).join('\n')}`,
  );
}

const installInstructions = ({ name, variable, installCommands }: Prerequisite): string =>
  [
    `  To get ${name}:`,
    ...installCommands[currentPlatform].split('\n').map((line) => `    ${line}`),
    `  If you have it elsewhere, set ${variable} to its path.`,
  ].join('\n');
