/** test/course/scenarios.ts finds this file beside the scenarios. */
export { systemFor } from '../system-names.ts';
