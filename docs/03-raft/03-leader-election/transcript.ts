import { raftSystem, type Message } from '#course/raft';
import { messagesOf, parseScenario, startScenario } from '#course/sim';

/** Runs a scenario and prints the election messages sent from 420 ms on. */
export function printTranscript(faults: string, seed = 4) {
  const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
  // Basic Raft, without the optional trial election (preVote) of lesson 3.12.
  const system = raftSystem({ servers, preVote: false });
  const setup = `seed ${seed}\nlatency 10ms\nfire election of n1\n`;
  const world = startScenario(system, parseScenario(setup + faults));
  world.run({ until: 800 });
  const messages = messagesOf(world.trace()).values();

  // Repeated messages are printed once, and simultaneous ones share a line.
  const leaderTerms = new Map<string, number>();
  const firstSentAt = new Map<string, number>();
  const senders = new Map<string, Set<string>>();
  for (const { sentAt, from, to, ...sent } of messages) {
    const message = sent.message as Message<unknown, unknown>;
    if (message.kind === 'AppendEntries') leaderTerms.set(from, message.term);
    const text = describe(message, to, leaderTerms.get(to));
    if (sentAt < 420 || !text) continue;
    const at = firstSentAt.get(from + text) ?? sentAt;
    firstSentAt.set(from + text, at);
    const line = `${at} ms|${text}`;
    senders.set(line, (senders.get(line) ?? new Set()).add(from));
  }
  for (const [line, names] of senders)
    console.log(line.replace('|', `  ${[...names].join(', ')}: `));
  console.log(world.trace());
}

function describe(
  message: Message<unknown, unknown>,
  to: string,
  leaderTerm: number | undefined,
): string {
  const { term } = message;
  switch (message.kind) {
    case 'RequestVote':
      return `RequestVote, term ${term}, last index ${message.lastLogIndex}`;
    case 'RequestVoteReply':
      return `vote for ${to} ${message.voteGranted ? 'granted' : 'rejected'}`;
    case 'AppendEntries':
      return `AppendEntries, term ${term}`;
    case 'AppendEntriesReply':
      return term === leaderTerm ? '' : `${to} rejected, term is ${term}`;
    default:
      return '';
  }
}
