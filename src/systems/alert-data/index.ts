/** `#course/nights`: recorded cluster metrics, against which a learner tests an alert rule. */
export {
  nights,
  describeMoment,
  /** @deprecated Use `describeMoment`. */
  describeMoment as tellMoment,
  type Night,
  type NightName,
} from './nights.ts';
export {
  describeReading,
  /** @deprecated Use `describeReading`. */
  describeReading as tellReading,
} from './metric-sample.ts';
