import * as v from 'valibot';

/** A schema for an object whose values all have one type. Valibot's `record` also accepts arrays. */
export const recordSchema = <T extends v.GenericSchema>(item: T, message = 'an object') =>
  v.pipe(
    v.custom<Record<string, unknown>>((value) => !Array.isArray(value), message),
    v.record(v.string(), item, message),
  );
