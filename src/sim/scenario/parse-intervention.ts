import type { Intervention, Link } from '../intervention.ts';
import { closestMatch } from '../../lib/text/did-you-mean.ts';
import { placeholderParsers, type PlaceholderValueTypes } from './placeholders.ts';

/** A command of the scenario language: its pattern, and the intervention that it means. */
interface CommandSyntax {
  readonly pattern: string;
  readonly example: string;
  readonly read: (values: PlaceholderValueTypes) => Intervention;
}

const grammar: readonly CommandSyntax[] = [
  syntax('cut {link}', 'cut n1 -> n2', ({ link }) => ({ kind: 'cut', ...link })),
  syntax('heal everything', 'heal everything', () => ({ kind: 'heal-all' })),
  syntax('heal {link}', 'heal n1 <-> n2', ({ link }) => ({ kind: 'heal', ...link })),
  syntax('partition {groups}', 'partition n1 | n2 n3', ({ groups }) => ({ kind: 'partition', groups })),

  syntax('crash {node}', 'crash n1', ({ node }) => ({ kind: 'crash', node })),
  syntax('crash {node} after effect {count}', 'crash n1 after effect 2', ({ node, count }) => ({
    kind: 'crash',
    node,
    point: { after: count },
  })),
  syntax('crash {node} after {effect}', 'crash n1 after persist', ({ node, effect }) => ({
    kind: 'crash',
    node,
    point: { after: effect },
  })),
  syntax('crash {node} before {effect}', 'crash n1 before send', ({ node, effect }) => ({
    kind: 'crash',
    node,
    point: { before: effect },
  })),
  syntax('crash {node} before {effect} {count}', 'crash n1 before persist 2', ({ node, effect, count }) => ({
    kind: 'crash',
    node,
    point: { before: effect, nth: count },
  })),
  syntax('stop {node}', 'stop n1', ({ node }) => ({ kind: 'stop', node })),
  syntax('restart {node}', 'restart n1', ({ node }) => ({ kind: 'restart', node })),
  syntax('pause {node}', 'pause n1', ({ node }) => ({ kind: 'pause', node })),
  syntax('resume {node}', 'resume n1', ({ node }) => ({ kind: 'resume', node })),
  syntax('fire {word} of {node}', 'fire election of n1', ({ word, node }) => ({
    kind: 'fire',
    node,
    timer: word,
  })),

  syntax('client {client} sends {command} to {node}', 'client c1 sends deposit 5 to n1', (request) => ({
    kind: 'request',
    client: request.client,
    to: request.node,
    command: request.command,
  })),

  ...network('latency {latency}', 'latency 5ms to 15ms', ({ latency }) => ({ latency })),
  ...network('loss {percent}', 'loss 10%', ({ percent }) => ({ loss: percent })),
  ...network('duplication {percent}', 'duplication 10%', ({ percent }) => ({ duplication: percent })),
  ...network('reordering {percent}', 'reordering 10%', ({ percent }) => ({ reordering: percent })),
  ...disk('unsynced writes are {word}', 'unsynced writes are lost', ({ word }) => ({
    unsynced: word as 'lost',
  })),
  ...disk('torn writes {percent}', 'torn writes 50%', ({ percent }) => ({ torn: percent })),
  ...disk('syncs take {time}', 'syncs take 900ms', ({ time }) => ({ syncLatency: time })),
  clock('is right', () => ({ offset: 0 })),
  clock('is {time} ahead', ({ time }) => ({ offset: time })),
  clock('is {time} behind', ({ time }) => ({ offset: 0 - time })),
  clock('runs true', () => ({ drift: 0 })),
  clock('runs {drift} fast', ({ drift }) => ({ drift })),
  clock('runs {drift} slow', ({ drift }) => ({ drift: 0 - drift })),

  syntax(
    'lose message {count} from {from} to {to}',
    'lose message 2 from n1 to n2',
    ({ count, from, to }) => ({
      kind: 'lose',
      from,
      to,
      nth: count,
    }),
  ),
  syntax(
    'duplicate message {count} from {from} to {to} after {time}',
    'duplicate message 2 from n1 to n2 after 30ms',
    ({ count, from, to, time }) => ({ kind: 'duplicate', from, to, nth: count, after: time }),
  ),
  syntax(
    'delay message {count} from {from} to {to} by {time}',
    'delay message 2 from n1 to n2 by 30ms',
    ({ count, from, to, time }) => ({ kind: 'delay', from, to, nth: count, by: time }),
  ),
  ...(['crashes', 'pauses', 'cuts', 'partitions'] as const).map((of) =>
    syntax(
      `${of} every {time} for {shortest} to {longest} until {until}`,
      `${of} every 500ms for 50ms to 200ms until 5s`,
      ({ time, shortest, longest, until }) => ({
        kind: 'random-faults',
        of,
        every: time,
        duration: [shortest, longest],
        until,
      }),
    ),
  ),
];

function syntax(pattern: string, example: string, read: CommandSyntax['read']): CommandSyntax {
  return { pattern, example, read };
}

type Settings<Kind extends 'network' | 'disk' | 'clock'> = (
  values: PlaceholderValueTypes,
) => Extract<Intervention, { readonly kind: Kind }>['faults'];

/** A setting for all links, or for one. */
function network(pattern: string, example: string, faults: Settings<'network'>): CommandSyntax[] {
  return [
    syntax(pattern, example, (all) => ({ kind: 'network', faults: faults(all) })),
    syntax(`${pattern} on {link}`, `${example} on n1 -> n2`, (all) => {
      const { from, to, directions }: Link = all.link;
      return { kind: 'network', link: { from, to, directions }, faults: faults(all) };
    }),
  ];
}

/** A setting for all disks, or for one. */
function disk(pattern: string, example: string, faults: Settings<'disk'>): CommandSyntax[] {
  return [
    syntax(pattern, example, (all) => ({ kind: 'disk', faults: faults(all) })),
    syntax(`${pattern} on {node}`, `${example} on n1`, (all) => ({
      kind: 'disk',
      node: all.node,
      faults: faults(all),
    })),
  ];
}

function clock(pattern: string, faults: Settings<'clock'>): CommandSyntax {
  const example = pattern.replace('{time}', '30ms').replace('{drift}', '10%');
  return syntax(`clock of {node} ${pattern}`, `clock of n1 ${example}`, (all) => ({
    kind: 'clock',
    node: all.node,
    faults: faults(all),
  }));
}

/** An example of every command. */
export const interventionSyntaxExamples: readonly string[] = grammar.map(({ example }) => example);

const matchers = grammar.map(({ pattern, read }) => {
  const source = pattern
    .replaceAll(' ', '\\s+')
    .replaceAll(/\{(\w+)\}/g, (_, placeholder: keyof PlaceholderValueTypes) => {
      return `(?<${placeholder}>${placeholderParsers[placeholder][0]})`;
    });
  return { pattern: new RegExp(`^(?:${source})$`), read };
});

/** Parses one command of the scenario language. Returns an error message if it's invalid. */
export function parseIntervention(text: string): Intervention | string {
  for (const { pattern, read } of matchers) {
    const match = pattern.exec(text);
    if (!match) continue;
    const found = Object.entries(match.groups ?? {}).map(([placeholder, words]) => [
      placeholder,
      placeholderParsers[placeholder as keyof PlaceholderValueTypes][1](words),
    ]);
    return read(Object.fromEntries(found) as PlaceholderValueTypes);
  }
  return describeSyntaxError(text);
}

function describeSyntaxError(text: string): string {
  const [word = ''] = text.split(/\s+/);
  const firstWord = ({ pattern }: CommandSyntax) => pattern.split(' ')[0]!;
  const words = [...new Set(grammar.map(firstWord))];
  const closest = words.includes(word) ? word : closestMatch(word, words);
  if (closest === undefined) return `“${text}” is not a command. Commands begin with ${words.join(', ')}.`;
  const examples = grammar.filter((each) => firstWord(each) === closest).map(({ example }) => example);
  const problem =
    closest === word ? `“${text}” is not a valid ${word} command.` : `“${word}” is not a command.`;
  return `${problem} Write: ${examples.join(', or: ')}`;
}
