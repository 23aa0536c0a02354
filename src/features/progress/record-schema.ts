import * as v from 'valibot';

/** A schema for an object whose values all have one type. Valibot's `record` also accepts arrays. */
export const recordSchema = <T extends v.GenericSchema>(item: T) =>
  v.pipe(
    v.custom<Record<string, unknown>>((value) => !Array.isArray(value), 'an object'),
    v.record(v.string(), item, 'an object'),
  );
