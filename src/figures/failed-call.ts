import { partsOfCall, spoiltBy, wrongIn } from '../grading/verdict/call.ts';
import { isList, isRecord, showPlain, standIn, type Plain } from '../grading/verdict/serialize-value.ts';
import type { Call, Difference, Failure } from '../grading/verdict/verdict.ts';
import { shortened } from '../lib/data/diff.ts';

/** A value in a picture, with its name if that says something. */
export interface Cell {
  readonly name: string;
  readonly text: string;
  readonly isWrong: boolean;
}

/** What came of a call: the answer, and the state after it. */
export interface Outcome {
  readonly answer: readonly Cell[];
  readonly after: readonly Cell[];
}

/** A call as a picture: a state, what was asked, and what came of it, beside what should. */
export interface DrawnCall {
  readonly asked: string;
  readonly before: readonly Cell[];
  readonly yours: Outcome;
  /** Absent if only the text of an error says what should be. */
  readonly right?: Outcome;
}

/** What a failed test shows: its last call or, if the test made something of several, the values that it compared. */
export function drawFailure({ calls = [], differences = [] }: Failure): DrawnCall | undefined {
  const call = calls.at(-1);
  if (call) return drawCall(call, differences);
  if (differences.length === 0) return undefined;
  const [yours, right] = (['received', 'expected'] as const).map((side) => ({
    answer: [],
    after: resultOf(new Map(), differences, side),
  }));
  return { asked: '', before: [], yours: yours!, right: right! };
}

/** So many values fit on each side of the arrow. */
const most = 3;

/** @param differences between the result and the right one */
export function drawCall(call: Call, differences: readonly Difference[]): DrawnCall {
  const { state, asked, answer } = partsOfCall(call);
  const spoilt = spoiltBy(call, differences);
  const words = asked.map(({ name, value }) => inWords(value, name)).filter(Boolean);
  const places = spoilt ? [spoilt.wrong] : wrongIn(call, differences);
  // A place in a list has the name of its field in the picture: `trail[1].cents` becomes `trail.1.cents`.
  const wrong = new Map(
    differences.map((each) => [
      each.at,
      { ...each, at: places.find(({ at }) => at === each.at)?.path.join('.') ?? each.at },
    ]),
  );
  const all = [...wrong.values()];
  const threw = call.threw === undefined ? undefined : [{ name: '', text: call.threw, isWrong: true }];
  // A call that never ends, or returns nothing, has no answer to draw.
  const gave = answer === undefined || spoilt ? new Map<string, string>() : leavesOf(answer);
  if (!state && !spoilt) {
    return {
      asked: call.name,
      before: words.slice(0, most).map((text) => ({ name: '', text, isWrong: false })),
      yours: { answer: [], after: threw ?? resultOf(gave, all, 'received') },
      ...(all.length > 0 && { right: { answer: [], after: resultOf(gave, all, 'expected') } }),
    };
  }
  const name = spoilt?.name ?? state!.name;
  const old = leavesOf(spoilt?.before ?? state!.before);
  const isInState = ({ at }: Difference) => {
    const [first = ''] = at.split(/[.[]/);
    return (
      spoilt !== undefined ||
      first === name ||
      (answer === undefined && !isRecord(call.result)) ||
      old.has(at)
    );
  };
  const within = all.filter(isInState).map((each) => ({
    ...each,
    at: !spoilt && each.at.startsWith(`${name}.`) ? each.at.slice(name.length + 1) : each.at,
  }));
  const said = all.filter((each) => !isInState(each));
  const now = leavesOf(spoilt ? spoilt.before : state!.after);
  const names = new Set(within.map(({ at }) => at));
  // A small state is shown whole. Of a large one, only what is wrong.
  const isSmall =
    old.size <= most &&
    [...old].every(([field, text]) => !text.startsWith('[') && (now.has(field) || names.has(field)));
  const shown = isSmall ? [...new Set([...old.keys(), ...names])] : [...names].slice(0, most);
  const stateOf = (leaves: ReadonlyMap<string, string>, side?: 'received' | 'expected'): readonly Cell[] =>
    shown.flatMap((field) => {
      const place = side && within.find(({ at }) => at === field);
      const text = place ? place[side] : leaves.get(field);
      return text === undefined
        ? place
          ? [{ name: field, text: 'nothing', isWrong: side === 'received' }]
          : []
        : [
            {
              name: isSmall ? '' : field,
              text: bare(text),
              isWrong: place !== undefined && side === 'received',
            },
          ];
    });
  return {
    asked: words.length > 0 ? words.join(', ') : call.name,
    before: stateOf(old),
    yours: {
      answer: threw ?? resultOf(gave, said, 'received'),
      after: threw ? [] : stateOf(now, 'received'),
    },
    ...(all.length > 0 && {
      right: { answer: resultOf(gave, said, 'expected'), after: stateOf(now, 'expected') },
    }),
  };
}

/** What differs. If nothing does, the whole of a small result. */
function resultOf(
  gave: ReadonlyMap<string, string>,
  wrong: readonly Difference[],
  side: 'received' | 'expected',
): readonly Cell[] {
  const cells = wrong.slice(0, most).map((place): Cell => ({
    name: gave.size > 1 || wrong.length > 1 ? place.at : '',
    text: bare(place[side] ?? 'nothing'),
    isWrong: side === 'received',
  }));
  if (cells.length > 0 || gave.size > 1) return cells;
  return [...gave].map(([name, text]) => ({ name: name && '', text: bare(text), isWrong: false }));
}

/** The scalar values in a value, by their paths. A list is one value. */
function leavesOf(value: Plain, path = ''): Map<string, string> {
  if (!isRecord(value) || standIn(value) !== undefined) return new Map([[path, showPlain(value)]]);
  return new Map(
    Object.entries<Plain>(value).flatMap(([name, inside]) => [
      ...leavesOf(inside, path === '' ? name : `${path}.${name}`),
    ]),
  );
}

/** `withdraw 251`, `from n2`, `term 5` */
function inWords(value: Plain, name = ''): string {
  if (standIn(value) !== undefined) return '';
  if (isList(value)) return `${name} ${shortened(showPlain(value), 24)}`.trim();
  if (!isRecord(value)) return `${name} ${bare(showPlain(value))}`.trim();
  const { kind, type = kind, ...fields } = value;
  const simple = Object.entries<Plain>(fields).filter(([, each]) => !isList(each) && !isRecord(each));
  const one = simple.length === 1 && typeof type === 'string';
  return [
    ...(typeof type === 'string' ? [type] : []),
    ...simple.slice(0, most).map(([field, each]) => `${one ? '' : `${field} `}${bare(showPlain(each))}`),
  ].join(' ');
}

/** Without the quotes of code: a picture needs none. */
const bare = (text: string): string => shortened(text.replace(/^'(.*)'$/, '$1'), 26);
