import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import type { CrashPoint, Intervention, Link } from '../intervention.ts';
import type { NodeId } from '../program.ts';
import { printIntervention, printTime } from './print.ts';

/** Describes an intervention in a sentence, without its time: `c1 sends “put x 5” to p`. */
export function describeIntervention(intervention: Intervention): string {
  switch (intervention.kind) {
    case 'cut':
      return `the link ${describeLink(intervention)} is cut`;
    case 'heal':
      return `the link ${describeLink(intervention)} is healed`;
    case 'partition':
      return describePartition(intervention.groups);
    case 'heal-all':
      return 'all links are healed';
    case 'crash':
      return `${intervention.node} crashes${intervention.point ? ` in its next step, ${describeCrashPoint(intervention.point)}` : ''}`;
    case 'stop':
      return `${intervention.node} is shut down cleanly`;
    case 'restart':
      return `${intervention.node} restarts`;
    case 'pause':
      return `${intervention.node} pauses`;
    case 'resume':
      return `${intervention.node} resumes`;
    case 'fire':
      return `${intervention.node}’s ${intervention.timer} timer fires`;
    case 'request':
      return `${intervention.client} sends “${formatValueCompactly(intervention.command)}” to ${intervention.to}`;
    case 'lose':
      return `the ${ordinal(intervention.nth)} message from ${intervention.from} to ${intervention.to} is lost`;
    case 'duplicate':
      return `the ${ordinal(intervention.nth)} message from ${intervention.from} to ${intervention.to} arrives again ${printTime(intervention.after)} later`;
    case 'delay':
      return `the ${ordinal(intervention.nth)} message from ${intervention.from} to ${intervention.to} takes ${printTime(intervention.by)} longer`;
    case 'network':
    case 'disk':
    case 'clock':
    case 'random-faults':
      return `from now on: ${printIntervention(intervention).join(', ')}`;
  }
}

const describeLink = ({ from, to, directions }: Link): string =>
  directions === 'both' ? `between ${from} and ${to}` : `from ${from} to ${to}`;

function describeCrashPoint(point: CrashPoint): string {
  if ('before' in point) return `right before ${point.before}${point.nth ? ` ${point.nth}` : ''}`;
  if (typeof point.after === 'string') return `right after ${point.after}`;
  return point.after === 0 ? 'before any effect' : `after ${point.after} of its effects`;
}

export function ordinal(number: number): string {
  const isTeen = number % 100 >= 11 && number % 100 <= 13;
  return `${number}${isTeen ? 'th' : (['th', 'st', 'nd', 'rd'][number % 10] ?? 'th')}`;
}

/** `a is cut off from b and c`, or `a, b and c with d are cut off from each other` */
function describePartition(groups: readonly (readonly NodeId[])[]): string {
  const [first = [], ...others] = groups;
  if (others.length === 1)
    return `${first.join(' and ')} ${first.length === 1 ? 'is' : 'are'} cut off from ${others[0]!.join(' and ')}`;
  const names = groups.map((group) => group.join(' with '));
  return `${names.slice(0, -1).join(', ')} and ${names.at(-1)} are cut off from each other`;
}
