import type { Time } from '../../sim/index.ts';

/** What a link to the cluster lab opens. */
export interface LabLink {
  /** The text of a scenario: its system, seed, nodes and script. */
  readonly scenario: string;
  /** An alternative run that branches from the first after `from` events of the trace. */
  readonly branch?: { readonly scenario: string; readonly from: number; readonly shown: boolean };
  /**
   * The moment to open: after this many events of the trace, and at `time`, which is between the last of them and the
   * next.
   */
  readonly event?: number;
  readonly time?: Time;
  /** Whether the servers run the learner’s own node instead of the course’s. */
  readonly usesSolution?: boolean;
  /** Why a test failed in this run, if the lab's invariants don't show it. */
  readonly testFailure?: string;
}

/** The path of the lab on the site. */
export const labPath = '/lab/';

/** The prefix of a lab link's URL fragment. */
export const labHashPrefix = '#lab=';

/**
 * The URL fragment of a link to the lab. It isn't compressed, because compression is asynchronous. The lab
 * itself creates shorter links.
 */
export const labHash = (link: LabLink): string =>
  `${labHashPrefix}${uncompressedLinkPrefix}${encodeURIComponent(JSON.stringify(link))}`;

/** The prefix of uncompressed JSON in a link. A test that prints a link cannot wait for compression. */
export const uncompressedLinkPrefix = '0.';
