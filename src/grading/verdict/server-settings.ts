/** Simulates a server's locale and time zone, which JavaScript has no way to set. Part of `#suite`. */

export interface ServerSettings {
  /** A language tag, such as `sv`. */
  readonly locale: string;
  /** Whole hours ahead of UTC, from 0 to 14. There's no daylight saving time. */
  readonly utcOffsetHours: number;
}

type Method = (this: never, ...args: never[]) => unknown;
type Replacement = readonly [holder: object, name: string, value: unknown];

/** Saved before a suite installs fake timers, whose dates inherit from this one. */
const NativeDate = Date;

/** Makes these settings the defaults of `Intl`, `Date` and the locale methods, while the synchronous `work` runs. */
export function withServerSettings<Result>(settings: ServerSettings, work: () => Result): Result {
  const replacements = [...localeReplacements(settings), ...timeZoneReplacements(settings)];
  const originals = replacements.map(([holder, name]): Replacement => [
    holder,
    name,
    Reflect.get(holder, name),
  ]);
  for (const [holder, name, value] of replacements) Reflect.set(holder, name, value);
  try {
    return work();
  } finally {
    for (const [holder, name, value] of originals) Reflect.set(holder, name, value);
  }
}

function localeReplacements({ locale, utcOffsetHours }: ServerSettings): Replacement[] {
  // The sign in these names is inverted.
  const defaultZone = `Etc/GMT-${utcOffsetHours}`;
  /** @param at the index of the `locales` parameter, which `options` follows */
  const withDefaults = (holder: object, names: readonly string[], at = 0) =>
    names.map((name): Replacement => {
      const fill = ([...args]: unknown[]) => {
        const options = args[at + 1] as Intl.DateTimeFormatOptions | undefined;
        args[at] = [args[at] ?? [], locale].flat();
        args[at + 1] = { ...options, timeZone: options?.timeZone ?? defaultZone };
        return args;
      };
      const replacement = new Proxy(Reflect.get(holder, name) as Method, {
        apply: (target, self, args) => Reflect.apply(target, self, fill(args)),
        construct: (target, args) => Reflect.construct(target, fill(args)),
      });
      return [holder, name, replacement];
    });
  return [
    ...withDefaults(Intl, ['Collator', 'DateTimeFormat', 'NumberFormat']),
    ...withDefaults(String.prototype, ['localeCompare'], 1),
    ...withDefaults(String.prototype, ['toLocaleLowerCase', 'toLocaleUpperCase']),
    ...withDefaults(Number.prototype, ['toLocaleString']),
    ...withDefaults(NativeDate.prototype, ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString']),
  ];
}

/** Covers both directions, so that code that converts to local time and back gets the same instant. */
function timeZoneReplacements({ utcOffsetHours }: ServerSettings): Replacement[] {
  const offsetMs = utcOffsetHours * 3_600_000;
  const hours = String(utcOffsetHours).padStart(2, '0');
  /** A date whose UTC fields are the local fields of this one. */
  const toLocal = (date: Date) => new NativeDate(date.getTime() + offsetMs);
  const dateText = (date: Date) =>
    toLocal(date)
      .toUTCString()
      .replace(/, (\d+) (\w+) (\d+).*/, ' $2 $1 $3');
  const timeText = (date: Date) => `${toLocal(date).toUTCString().slice(-12)}+${hours}00`;
  const method = (name: string, call: (date: Date, args: [number]) => unknown): Replacement => [
    NativeDate.prototype,
    name,
    function (this: Date, ...args: [number]) {
      return call(this, args);
    },
  ];
  /** An ISO time without a zone is local. */
  const parse = (text: string) =>
    NativeDate.parse(String(text).replace(/^(\d{4}-\d\d-\d\d)[T ]([\d:.]+)$/, `$1T$2+${hours}:00`));
  const LocalDate = new Proxy(Date, {
    get: (target, name) => (name === 'parse' ? parse : Reflect.get(target, name)),
    construct(target, args) {
      if (args.length > 1) return new target(NativeDate.UTC(...(args as [number, number])) - offsetMs);
      return Reflect.construct(target, typeof args[0] === 'string' ? [parse(args[0])] : args);
    },
  });
  return [
    [globalThis, 'Date', LocalDate],
    ...(['FullYear', 'Month', 'Date', 'Hours', 'Minutes'] as const).flatMap((field) => [
      method(`get${field}`, (date) => toLocal(date)[`getUTC${field}`]()),
      method(`set${field}`, (date, args) =>
        date.setTime(toLocal(date)[`setUTC${field}`](...args) - offsetMs),
      ),
    ]),
    method('getDay', (date) => toLocal(date).getUTCDay()),
    method('getTimezoneOffset', () => -60 * utcOffsetHours),
    method('toDateString', dateText),
    method('toTimeString', timeText),
    method('toString', (date) =>
      Number.isNaN(date.getTime()) ? 'Invalid Date' : `${dateText(date)} ${timeText(date)}`,
    ),
  ];
}
