/**
 * `npm run lab`: runs the learner's bank account on real servers, and kills some of them. Its exit code is 0 if nothing
 * was lost or doubled, no cent is missing and all replicas are equal, 1 otherwise, and 2 if the command line is wrong.
 * `npm run lab -- mine` tests a service of the learner's own instead.
 * With `--slow-disk` it slows the leader instead, and 0 says that another leader has helped.
 */
import { accountTask, bankTask } from '../src/labs/choose-task.ts';
import { installClients } from '../src/labs/install-client-packages.ts';
import { engines, listEngines, requirePrograms } from '../src/labs/engines.ts';
import { runLab } from '../src/labs/lab.ts';
import { mine } from '../src/labs/service-tester/cli.ts';
import { labCommand, readOptions } from '../src/labs/options.ts';
import { setpriv, strace } from '../src/labs/prerequisites.ts';
import { slowLeader } from '../src/labs/slow-leader.ts';
import { columns, printLine, warn } from '../src/lib/node/terminal.ts';
import { commandLine, here } from './command-line.ts';

if (process.argv[2] === 'mine') {
  process.chdir(here('.'));
  process.exit(await mine(process.argv.slice(3), { command: 'npm run lab -- mine', extension: 'ts' }));
}
const names = engines.map(({ name }) => name);
const {
  engine: name,
  capstone,
  keep,
  slowDisk,
  ...plan
} = commandLine(labCommand, () => readOptions(process.argv.slice(2), names));
const engine = engines.find((each) => each.name === name);
if (!engine) {
  console.log(listEngines(columns()));
  process.exit(0);
}
try {
  if (slowDisk !== undefined) {
    requirePrograms({ ...engine, programs: [...engine.programs, strace, setpriv] });
    process.exit((await slowLeader(slowDisk, engine.megabytes, printLine)) ? 0 : 1);
  }
  requirePrograms(engine);
  const task = await (capstone ? bankTask(plan.commands) : accountTask());
  if (engine.client) installClients();
  const whose = task.whose === 'own' ? 'your' : 'the reference';
  printLine(
    `${engine.title}: ${plan.commands} commands to ${whose} ${task.name}, on three servers and three replicas.`,
  );
  for (const sentence of task.why) printLine(sentence);
  process.exit((await runLab({ engine, task, plan, keep }, printLine)) ? 0 : 1);
} catch (error) {
  warn((error as Error).message);
  process.exit(1);
}
