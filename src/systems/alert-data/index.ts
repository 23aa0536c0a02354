/** Recorded nights of a cluster, for which a learner writes the alert. */
export { nights, tellMoment, type Night, type NightName } from './nights.ts';
export { tellReading } from './metric-sample.ts';
