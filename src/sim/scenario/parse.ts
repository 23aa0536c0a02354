import type { ScriptLine } from '../intervention.ts';
import type { NodeId } from '../program.ts';
import { validateIntervention, validateNodeNames, validateCommandText } from '../world/validate.ts';
import { parseIntervention } from './parse-intervention.ts';
import { parseTime, timePattern } from './placeholders.ts';
import { ScenarioError, type ScenarioProblem, type Scenario } from './scenario.ts';

/** What the parser validates a scenario against. A `System` has this shape. */
export interface ScenarioContext {
  /** The nodes, if the scenario does not name them. */
  readonly nodes?: readonly NodeId[];
  /**
   * Parses a client command.
   *
   * @throws Error if the text isn't a valid command
   */
  readonly readCommand?: (lineText: string) => unknown;
}

/**
 * Reads a scenario with one command per line. A line that begins with # is a comment on the commands below it. A command without a time happens at the time of the
 * command above it.
 *
 * @throws ScenarioError with every problem, its line, and what to write instead
 */
export function parseScenario(text: string, context: ScenarioContext = {}): Scenario {
  const builder = new ScenarioBuilder();
  text.split(/\r?\n/).forEach((raw, index) => {
    const lineText = raw.trim();
    if (lineText.startsWith('#')) builder.readComment(lineText);
    if (lineText === '' || lineText.startsWith('#')) return;
    builder.report(index + 1, builder.readHead(lineText) ?? builder.readCommand(lineText, index + 1));
  });
  const nodes = builder.head.nodes.length > 0 ? builder.head.nodes : context.nodes;
  for (const { line, intervention } of builder.script) {
    builder.report(
      line,
      (nodes && validateIntervention(intervention, nodes)) ??
        validateCommandText(intervention, context.readCommand),
    );
  }
  if (builder.problems.length > 0) throw new ScenarioError(builder.problems.sort((a, b) => a.line - b.line));
  return { ...builder.head, script: builder.script.map(({ line: _, ...rest }) => rest) };
}

type Mutable<Record> = { -readonly [Key in keyof Record]: Record[Key] };

/** The result for a line without problems. */
const noError = '';

class ScenarioBuilder {
  readonly head: Mutable<Omit<Scenario, 'script'>> = {
    title: '',
    system: '',
    seed: 1,
    nodes: [],
    until: null,
  };
  readonly script: (ScriptLine & { readonly line: number })[] = [];
  readonly problems: ScenarioProblem[] = [];
  private readonly seen = new Set<string>();
  private at = 0;
  private comment = '';

  report(line: number, message: string | undefined): void {
    if (message) this.problems.push({ line, message });
  }

  /**
   * A comment belongs to the command below it. One above a header line is about the whole scenario, and is
   * dropped.
   */
  readComment(lineText: string): void {
    this.comment = `${this.comment} ${lineText.replace(/^#+\s*/, '')}`.trim();
  }

  /** Returns an error message, `noError`, or undefined if this isn't a header line. */
  readHead(lineText: string): string | undefined {
    const [, key = '', value = ''] = /^(\w+)\s*(.*)$/.exec(lineText) ?? [];
    if (!Object.hasOwn(headerParsers, key)) return undefined;
    this.comment = '';
    if (this.seen.has(key)) return `“${key} …” appears twice. Delete one of the two lines.`;
    this.seen.add(key);
    return headerParsers[key as keyof typeof headerParsers](this.head, value) ?? noError;
  }

  readCommand(lineText: string, line: number): string {
    const timed = readTimedCommand(lineText, this.at);
    if (typeof timed === 'string') return timed;
    const intervention = parseIntervention(timed.command);
    if (typeof intervention === 'string') return intervention;
    const { at, event } = timed;
    this.at = at;
    const caption = this.comment === '' ? {} : { caption: this.comment };
    this.comment = '';
    this.script.push({ at, ...(event === undefined ? {} : { event }), intervention, ...caption, line });
    return noError;
  }
}

/** Parsers for the value of each header line. Each returns an error message if the value is invalid. */
const headerParsers = {
  scenario: (head: ScenarioBuilder['head'], value: string) => {
    head.title = value;
    return value === '' ? 'The scenario needs a title. Write: scenario A write is lost' : undefined;
  },
  system: (head: ScenarioBuilder['head'], value: string) => {
    head.system = value;
    return /^[\w-]+$/.test(value)
      ? undefined
      : `“${value}” is not a system name. Write one word: system naive-register`;
  },
  seed: (head: ScenarioBuilder['head'], value: string) => {
    head.seed = Number(value);
    const isSeed = /^-?\d+$/.test(value) && Number.isSafeInteger(head.seed);
    return isSeed ? undefined : `“${value}” is not a seed. Write a whole number: seed 7`;
  },
  nodes: (head: ScenarioBuilder['head'], value: string) => {
    head.nodes = value.split(/[\s,]+/).filter(Boolean);
    const duplicate = head.nodes.find((name, index) => head.nodes.indexOf(name) !== index);
    return duplicate === undefined
      ? validateNodeNames(head.nodes)
      : `${duplicate} is listed twice. Remove one.`;
  },
  until: (head: ScenarioBuilder['head'], value: string) => {
    if (value === 'nothing happens') return undefined;
    if (!isTimeText(value)) return `“${value}” is not a time. Write: until 500ms, or: until nothing happens`;
    head.until = parseTime(value);
    return undefined;
  },
};

const isTimeText = (text: string): boolean => new RegExp(`^(?:${timePattern})$`).test(text);

interface TimedCommand {
  readonly at: number;
  readonly event?: number;
  readonly command: string;
}

function readTimedCommand(lineText: string, previousTime: number): TimedCommand | string {
  const [, first, time = '', rest = ''] = /^(at|after)\s+(\S+)\s*(.*)$/.exec(lineText) ?? [];
  if (first === undefined) return { at: previousTime, command: lineText };
  if (!isTimeText(time)) return `“${time}” is not a time. Write: ${first} 120ms ${rest || 'crash n1'}`;
  if (rest === '') return `There is no command after “${first} ${time}”. Write: ${first} ${time} crash n1`;
  const at = parseTime(time) + (first === 'after' ? previousTime : 0);
  const [, event, command] = /^after\s+event\s+(\d+)\s+(.+)$/.exec(rest) ?? [];
  return command === undefined ? { at, command: rest } : { at, event: Number(event), command };
}
