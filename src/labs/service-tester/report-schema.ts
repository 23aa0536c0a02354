/** The shape of the JSON report, from which the text and JUnit reports are formatted. */
import type { ExperimentOutcome } from './run-experiments.ts';
import type { ServiceWarningKind } from './payment-trial.ts';

/** A finding in the JSON report. It also has the fields of its `BalanceViolation`, its timeline and its requests. */
export interface ReportedFault {
  /** Its name in the `known` option, such as `cut twice`. */
  readonly knownName: string;
  /** The `id` of the experiment that was running. */
  readonly experimentId: string;
  readonly headline: string;
  readonly cause: string;
  readonly fix: string;
  /** The whole finding, as printed in the terminal. */
  readonly text: string;
  readonly [detail: string]: unknown;
}

/** What `--json` writes. The deprecated fields keep the names and values of the first version. */
export interface ServiceTestReport {
  /** `incomplete` if no bug was found, but something wasn't tested. */
  readonly status: 'passed' | 'failed' | 'incomplete';
  /** @deprecated Use `status`. */
  readonly ending: 'right' | 'faulty' | 'untested';
  readonly experiments: readonly {
    readonly id: string;
    readonly title: string;
    readonly status: ExperimentOutcome['status'];
    /** Why it was skipped or is incomplete. */
    readonly reason?: string;
    readonly seconds: number;
    /** @deprecated Use `id`. */
    readonly name: string;
    /** @deprecated Use `status`. */
    readonly state: 'tried' | 'spared' | 'missed';
    /** @deprecated Use `reason`. */
    readonly why?: string;
  }[];
  readonly faults: readonly ReportedFault[];
  /** Expected failures: the findings that the config lists in `known`. */
  readonly known: readonly ReportedFault[];
  readonly warnings: readonly {
    readonly experimentId: string;
    readonly kind: ServiceWarningKind;
    readonly message: string;
  }[];
}
