import type { ScriptLine } from '../intervention.ts';
import type { NodeId } from '../program.ts';
import { validateIntervention, validateNames, flawOfWords } from '../world/validate.ts';
import { readIntervention } from './commands.ts';
import { readTime, timePattern } from './placeholders.ts';
import { ScenarioError, type Problem, type Scenario } from './scenario.ts';

/** What the parser may check a scenario against. */
export interface Known {
  /** The nodes, if the scenario does not name them. */
  readonly nodes?: readonly NodeId[];
  /** Reads a client's command from text. @throws Error with a sentence if the text is not a command */
  readonly readCommand?: (words: string) => unknown;
}

/**
 * Reads a scenario with one command per line. A line that begins with # is a comment on the commands below it. A command without a time happens at the time of the
 * command above it.
 *
 * @throws ScenarioError with every problem, its line, and what to write instead
 */
export function parseScenario(text: string, known: Known = {}): Scenario {
  const draft = new Draft();
  text.split(/\r?\n/).forEach((raw, index) => {
    const words = raw.trim();
    if (words.startsWith('#')) draft.readComment(words);
    if (words === '' || words.startsWith('#')) return;
    draft.note(index + 1, draft.readHead(words) ?? draft.readCommand(words, index + 1));
  });
  const nodes = draft.head.nodes.length > 0 ? draft.head.nodes : known.nodes;
  for (const { line, do: what } of draft.script) {
    draft.note(line, (nodes && validateIntervention(what, nodes)) ?? flawOfWords(what, known.readCommand));
  }
  if (draft.problems.length > 0) throw new ScenarioError(draft.problems.sort((a, b) => a.line - b.line));
  return { ...draft.head, script: draft.script.map(({ line: _, ...rest }) => rest) };
}

type Mutable<Record> = { -readonly [Key in keyof Record]: Record[Key] };

/** The result for a line without problems. */
const fine = '';

class Draft {
  readonly head: Mutable<Omit<Scenario, 'script'>> = {
    title: '',
    system: '',
    seed: 1,
    nodes: [],
    until: null,
  };
  readonly script: (ScriptLine & { readonly line: number })[] = [];
  readonly problems: Problem[] = [];
  private readonly seen = new Set<string>();
  private at = 0;
  private comment = '';

  note(line: number, sentence: string | undefined): void {
    if (sentence) this.problems.push({ line, sentence });
  }

  /** A comment belongs to the command below it. One above the head is about the whole scenario, and no part of it. */
  readComment(words: string): void {
    this.comment = `${this.comment} ${words.replace(/^#+\s*/, '')}`.trim();
  }

  /** Undefined if the line does not belong to the head. */
  readHead(words: string): string | undefined {
    const [, key = '', value = ''] = /^(\w+)\s*(.*)$/.exec(words) ?? [];
    if (!Object.hasOwn(headLines, key)) return undefined;
    this.comment = '';
    if (this.seen.has(key)) return `“${key} …” appears twice. Delete one of the two lines.`;
    this.seen.add(key);
    return headLines[key as keyof typeof headLines](this.head, value) ?? fine;
  }

  readCommand(words: string, line: number): string {
    const moment = readTimedCommand(words, this.at);
    if (typeof moment === 'string') return moment;
    const what = readIntervention(moment.command);
    if (typeof what === 'string') return what;
    const { at, event } = moment;
    this.at = at;
    const says = this.comment === '' ? {} : { says: this.comment };
    this.comment = '';
    this.script.push({ at, ...(event === undefined ? {} : { event }), do: what, ...says, line });
    return fine;
  }
}

/** Each function reads the rest of its line. It returns a sentence if something is wrong with it. */
const headLines = {
  scenario: (head: Draft['head'], value: string) => {
    head.title = value;
    return value === '' ? 'The scenario needs a title. Write: scenario A write is lost' : undefined;
  },
  system: (head: Draft['head'], value: string) => {
    head.system = value;
    return /^[\w-]+$/.test(value)
      ? undefined
      : `“${value}” is not a system name. Write one word: system naive-register`;
  },
  seed: (head: Draft['head'], value: string) => {
    head.seed = Number(value);
    const isSeed = /^-?\d+$/.test(value) && Number.isSafeInteger(head.seed);
    return isSeed ? undefined : `“${value}” is not a seed. Write a whole number: seed 7`;
  },
  nodes: (head: Draft['head'], value: string) => {
    head.nodes = value.split(/[\s,]+/).filter(Boolean);
    const twice = head.nodes.find((name, index) => head.nodes.indexOf(name) !== index);
    return twice === undefined ? validateNames(head.nodes) : `${twice} is listed twice. Remove one.`;
  },
  until: (head: Draft['head'], value: string) => {
    if (value === 'nothing happens') return undefined;
    if (!isTimeText(value)) return `“${value}” is not a time. Write: until 500ms, or: until nothing happens`;
    head.until = readTime(value);
    return undefined;
  },
};

const isTimeText = (text: string): boolean => new RegExp(`^(?:${timePattern})$`).test(text);

interface TimedCommand {
  readonly at: number;
  readonly event?: number;
  readonly command: string;
}

function readTimedCommand(words: string, above: number): TimedCommand | string {
  const [, first, time = '', rest = ''] = /^(at|after)\s+(\S+)\s*(.*)$/.exec(words) ?? [];
  if (first === undefined) return { at: above, command: words };
  if (!isTimeText(time)) return `“${time}” is not a time. Write: ${first} 120ms ${rest || 'crash n1'}`;
  if (rest === '') return `There is no command after “${first} ${time}”. Write: ${first} ${time} crash n1`;
  const at = readTime(time) + (first === 'after' ? above : 0);
  const [, event, command] = /^after\s+event\s+(\d+)\s+(.+)$/.exec(rest) ?? [];
  return command === undefined ? { at, command: rest } : { at, event: Number(event), command };
}
