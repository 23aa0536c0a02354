import type { RaftClusterOptions } from '../index.ts';
import type { InjectedBug } from './inject-bug.ts';

/** A cluster with a hidden bug. The learner looks for a scenario in which it violates a guarantee. */
export interface Hunt {
  /**
   * The exercise is `hunts/<name>`, and the system is `hunt-<name>`. The name is arbitrary, so that it
   * doesn't reveal the bug.
   */
  readonly name: string;
  /** The servers, and the options that differ from the defaults for hunts. */
  readonly cluster: RaftClusterOptions;
  /** The guarantee that the bug violates, as one sentence. */
  readonly guarantee: string;
  readonly bug: InjectedBug;
}
