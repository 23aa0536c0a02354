import everyFewSeconds from './cases/every-few-seconds.ts';
import everyLightIsGreen from './cases/every-light-is-green.ts';
import noCustomerComplains from './cases/no-customer-complains.ts';
import nothingHasChanged from './cases/nothing-has-changed.ts';
import aHealthyCluster from './cases/a-healthy-cluster.ts';
import theFailureIsOver from './cases/the-failure-is-over.ts';
import type { Incident } from './incident.ts';

/** From the easiest to the hardest. */
export const incidents: readonly Incident[] = [
  everyLightIsGreen,
  noCustomerComplains,
  everyFewSeconds,
  nothingHasChanged,
  aHealthyCluster,
  theFailureIsOver,
];
