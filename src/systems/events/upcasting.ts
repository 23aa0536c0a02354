import type { DomainEvent, NewEvent } from './event.ts';
import { runDeterministic } from './determinism-guard.ts';

/**
 * For each type of event, the functions that convert its data from one schema to the next. The first one converts
 * schema 1 to schema 2.
 */
export type Upcasters = Readonly<Record<string, readonly ((data: never) => unknown)[]>>;

/**
 * Converts an event from an old schema to the newest one. The stored event does not change.
 *
 * @throws Error when this code does not know the schema of the event, because newer code wrote it
 */
export function upcast<Stored extends NewEvent>(upcasters: Upcasters, stored: Stored): Stored {
  const { event, metadata } = stored;
  const steps = Object.hasOwn(upcasters, event.type) ? upcasters[event.type]! : [];
  const { schema = 1 } = metadata;
  const newest = steps.length + 1;
  if (!Number.isSafeInteger(schema) || schema < 1 || schema > newest)
    throw new Error(
      `${event.type} (${metadata.id}) has schema ${schema}, but this code only supports ${newest === 1 ? 'schema 1' : `schemas 1 to ${newest}`}. Deploy the code that reads a new schema before the code that writes it.`,
    );
  if (schema === newest) return stored;
  const data = runDeterministic(`the upcaster of ${event.type}`, () =>
    steps.slice(schema - 1).reduce((old: unknown, step) => step(old as never), event.data),
  );
  return { ...stored, event: { ...event, data } as DomainEvent, metadata: { ...metadata, schema: newest } };
}
