import { describeFirstDifference } from '../../../src/lib/text/describe-value.ts';
import { isMember, type Application, type AeronNodeState } from '../../../src/systems/aeron/cluster.ts';
import { isLeading, type AeronMemberState } from '../../../src/systems/aeron/consensus/state.ts';
import { replay } from '../../../src/systems/aeron/replay.ts';
import type { Trace, World } from '../../../src/sim/index.ts';

/**
 * Checks what must hold long after the last fault: there's one leader, all members are at the same position,
 * and every response was correct.
 */
export const checkFinalState =
  (application: Application) =>
  (trace: Trace, world: World<AeronNodeState, string>): string | undefined => {
    const members = world.nodes.map((node) => world.state(node)).filter(isMember);
    return checkMembers(members) ?? checkResponses(application, trace, members[0]!);
  };

function checkMembers(members: readonly AeronMemberState[]): string | undefined {
  const leaders = members.filter(isLeading);
  if (leaders.length !== 1) return `Long after the last fault, ${leaders.length} members lead.`;
  const behind = members.find(({ commitPosition }) => commitPosition !== leaders[0]!.commitPosition);
  return (
    behind &&
    `Long after the last fault, member ${behind.memberId} is at position ${behind.commitPosition}, and member ${leaders[0]!.memberId}, the leader, at ${leaders[0]!.commitPosition}.`
  );
}

/**
 * Replays the log from the start in a new service. This must reproduce every response that a client received,
 * and the members' state.
 */
function checkResponses(
  application: Application,
  { events }: Trace,
  { log, commitPosition, service }: AeronMemberState,
): string | undefined {
  const replayed = replay(
    application,
    log.filter(({ position }) => position <= commitPosition),
  );
  const requests = new Map<string, string>();
  for (const event of events) {
    if (event.kind === 'invoke') requests.set(`${event.node} ${event.request}`, String(event.command));
    if (event.kind !== 'return') continue;
    const text = requests.get(`${event.node} ${event.request}`)!;
    const responses = replayed.responses.get(text) ?? [];
    if (!responses.includes(String(event.reply)))
      return `“${text}” received the response “${String(event.reply)}”. According to the log, the response should be ${responses.length === 0 ? 'none: the log does not contain the request' : responses.join(', or ')}.`;
  }
  const difference = describeFirstDifference(replayed.service, service);
  return (
    difference &&
    `${difference.path} is ${difference.other}, but according to the log it is ${difference.one}.`
  );
}
