import type { ClusterOptions } from '../index.ts';
import type { WrongServer } from './inject-bug.ts';

/** A cluster with a hidden bug. The learner looks for a scenario in which it violates a guarantee. */
export interface Hunt {
  /** The exercise is `hunts/<name>`, and the system `hunt-<name>`. It names the cluster, and says nothing about the bug. */
  readonly name: string;
  /** The servers, and the options in which they differ from those of all hunts. */
  readonly cluster: ClusterOptions;
  /** The guarantee that the bug violates, as one sentence. */
  readonly promise: string;
  /** The wrong rule. Its code is between the marks `BEGIN SWITCH: bug` and `END SWITCH` in the file of the hunt. */
  readonly bug: WrongServer;
}
