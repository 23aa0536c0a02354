import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { serialize } from 'node:v8';
import { unlessRefused, writeWhole } from '../lib/node/cache-file.ts';
import { siteAddress } from '../grading/cli/site.ts';
import { workFolder } from '../lib/node/work-folder.ts';
import type { Findings } from './bank/audit.ts';
import { servers, type EngineModule, type RunEnvironment } from './engine.ts';
import type { EngineAbout } from './engines.ts';
import { runHash } from './link.ts';
import { measure } from './measure.ts';
import { openProcesses } from './processes.ts';
import { traceOf } from './to-trace.ts';
import { startReplicas } from './replicas.ts';
import type { LabReport } from './report.ts';
import { run, seconds, type Plan, type Run } from './run.ts';
import { openSite } from './run-environment.ts';
import type { Task } from './workload.ts';
import { checkReplicas, summaryLine, type LabResult } from './verdict.ts';

export interface Lab {
  readonly engine: EngineAbout;
  readonly task: Task;
  readonly plan: Plan;
  /** Whether the files of the servers stay after the run. */
  readonly keep: boolean;
}

/**
 * Runs a task on an engine, tells what happens, and writes the report.
 *
 * @returns whether nothing was lost or doubled, all replicas are equal, and the audit found nothing
 * @throws Error with a sentence for the learner
 */
export async function runLab(lab: Lab, tell: (line: string) => void): Promise<boolean> {
  const { engine, task, plan, keep } = lab;
  const folder = workFolder('labs');
  const site = await openSite(folder, engine.megabytes);
  if (keep) tell(`The servers’ files are in ${site.folder}.`);
  const finished = await runOn(site, lab, tell);
  const verdict = checkReplicas(
    finished.acknowledged.map(({ id }) => id),
    finished.histories,
  );
  const report: LabReport = {
    version: 1,
    engine: engine.name,
    date: new Date().toISOString(),
    machine: task.whose,
    ...plan,
    acknowledged: finished.acknowledged.length,
    lost: verdict.lost,
    doubled: verdict.doubled,
    repeated: Math.max(...finished.histories.map(({ repeated }) => repeated)),
    equal: verdict.difference === undefined,
    ...measure(finished),
    trace: traceOf(finished),
  };
  unlessRefused(() => writeWhole(`${folder}/${engine.name}.json`, JSON.stringify(report)));
  const findings = verdict.difference
    ? undefined
    : await task.audit?.(finished.histories[0]!.steps.map(({ id }) => id));
  for (const line of inWords(report, verdict, task, findings)) tell(line);
  return report.lost === 0 && report.doubled === 0 && report.equal && findings?.isRight !== false;
}

async function runOn(
  site: RunEnvironment,
  { engine, task, plan, keep }: Lab,
  tell: (line: string) => void,
): Promise<Run> {
  const begun = performance.now();
  let fail: (sentence: string) => void = () => {};
  const failure = new Promise<never>((_, reject) => (fail = (sentence) => reject(new Error(sentence))));
  const processes = openProcesses(keep ? undefined : site.folder, ({ name, folder }, how) =>
    fail(
      `Server ${name} exited unexpectedly with ${how}. Its last output:\n${logOf(folder).split('\n').slice(-5).join('\n')}`,
    ),
  );
  const { open } = (await import(`./engines/${engine.name}.ts`)) as EngineModule;
  const running = open(site, processes);
  const attempt = async () => {
    await running.start();
    const machine = `${site.folder}/machine`;
    writeFileSync(machine, serialize(task.machine));
    const replicas = await startReplicas(engine.name, site, machine, processes, fail);
    tell(`Three servers and three replicas are running after ${seconds(performance.now() - begun)}.`);
    return run(running, replicas, task.commandOf, plan, tell);
  };
  // A server with a full disk may stay alive and refuse everything.
  const watching = setInterval(() => {
    if (diskIsFull(site)) fail('The disk is full. Free some space and run the lab again.');
  }, 1_000);
  try {
    return await Promise.race([attempt(), failure]);
  } finally {
    clearInterval(watching);
    await running.stop();
    await processes.end();
  }
}

const logOf = (folder: string): string =>
  existsSync(`${folder}/server.log`) ? readFileSync(`${folder}/server.log`, 'utf8').trim() : '';

const diskIsFull = ({ folder }: RunEnvironment): boolean =>
  servers.some((server) => /no space left|not enough space/i.test(logOf(`${folder}/n${server}`)));

function inWords(
  { engine, acknowledged, silence, perSecond, repeated }: LabReport,
  verdict: LabResult,
  { commandOf }: Task,
  findings: Findings | undefined,
): readonly string[] {
  const { difference } = verdict;
  return [
    '',
    `Longest time without an acknowledgment: ${seconds(silence)}. Throughput otherwise: ${perSecond} commands per second.`,
    ...(repeated > 0
      ? [`${repeated} commands are in the log twice because the client retried them. Each was applied once.`]
      : []),
    ...(difference
      ? [
          `Replicas that apply the same log must have the same state. These two differ at one command:`,
          ...difference.map(({ replica, step }) =>
            step
              ? `  replica ${replica}, position ${step.position}: ${JSON.stringify(commandOf(step.id))} → ${step.outcome}, ${step.state}`
              : `  replica ${replica}: nothing more`,
          ),
          'A state machine must depend only on its state and the command: no clock, random numbers or outside variables.',
        ]
      : []),
    ...(findings?.sentences ?? []),
    `To see this run on a timeline (needs npm start): ${siteAddress()}/in-production/which-engine-to-take/${runHash}${engine}`,
    summaryLine(engine, acknowledged, verdict),
  ];
}
