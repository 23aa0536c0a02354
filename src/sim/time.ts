/** Virtual time: whole milliseconds since the world began. It advances only when the next event happens. */
export type Time = number;

/** A duration in milliseconds, or an inclusive range from which the simulator picks one at random. */
export type Duration = Time | readonly [from: Time, to: Time];

export const isTime = (value: unknown): value is Time =>
  Number.isSafeInteger(value) && (value as number) >= 0;

export const isDuration = (value: unknown): value is Duration =>
  Array.isArray(value)
    ? value.length === 2 && isTime(value[0]) && isTime(value[1]) && value[0] <= value[1]
    : isTime(value);
