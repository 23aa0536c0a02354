import * as v from 'valibot';

/** An object whose fields are all of one kind. Valibot's own `record` would also accept a list. */
export const recordOf = <T extends v.GenericSchema>(item: T, message = 'an object') =>
  v.pipe(
    v.custom<Record<string, unknown>>((value) => !Array.isArray(value), message),
    v.record(v.string(), item, message),
  );
