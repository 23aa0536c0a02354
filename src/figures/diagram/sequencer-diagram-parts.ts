import type { Entry } from '#solution/total-ordering/sequencer';
import type { Receiver } from '../../systems/ordering/sequenced/receiver.ts';
import type { StateMachine } from '../../systems/voting/index.ts';
import { formatList } from '../../lib/text/format-list.ts';

// What the diagrams with a sequencer and its replicas share.

export const replicaName = (id: string): string => `Replica ${id.slice(1)}`;

type Command = Pick<Entry, 'command'> & Partial<Pick<Entry, 'sequence'>>;

/** `#1 add 10`, or only the command if nothing has numbered it. */
export const entryText = ({ sequence, command }: Command): string =>
  sequence === undefined ? String(command) : `#${sequence} ${command}`;

export const quoteEntries = (entries: readonly Command[]): string =>
  formatList(entries.map((entry) => `\`${entryText(entry)}\``));

/** A predicate for `describeNodes` if a replica has just noticed that it's missing entries. */
export function describeGap(old: Receiver | undefined, now: Receiver | undefined): string[] {
  if (!old || !now || now.highest < now.next || now.highest <= old.highest) return [];
  const evidence = now.highest > now.next ? `#${now.highest} exists` : 'a heartbeat announces it';
  return [
    `notice(s) that #${now.next} is missing, because ${evidence}. (They|It) can’t skip it, so (they|it) request(s) it.`,
  ];
}

/** A command is an amount with its sign, such as `−€80`. */
export const account: StateMachine<number, string, null> = {
  initial: 0,
  apply: (balance, command) => ({
    state: balance + Number(command.replace('−', '-').replace('€', '')),
    output: null,
  }),
};
