/** Prints the script of the type checker's worker. The dev server runs this as a child process (typecheck-worker.ts). */
import { buildTypecheckWorker } from './typecheck-worker.ts';

process.stdout.write(await buildTypecheckWorker());
