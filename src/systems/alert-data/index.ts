/** `#course/metrics`: recorded cluster metrics, against which a learner tests an alert rule. */
export { metricRuns, describePhase, type MetricRun, type MetricRunName } from './metric-runs.ts';
export { describeSample } from './metric-sample.ts';
