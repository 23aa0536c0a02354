import { describe, expect, it } from 'vitest';
import { createWorld, send, type Program, type ScriptLine } from '../../../sim/index.ts';
import type { NewEvent } from '../event.ts';
import { bus } from './bus.ts';
import type { BusMessage } from './messages.ts';

/** Publishes events for a client, and records the bus's responses. */
const publisher: Program<readonly BusMessage[], BusMessage, string> = {
  init: () => [],
  step: (received, input) => {
    if (input.kind === 'message') return { state: [...received, input.message], effects: [] };
    if (input.kind !== 'request') return { state: received, effects: [] };
    const { command } = input;
    const message: BusMessage = { kind: 'publish', ...eventOf(command) };
    return { state: received, effects: [send('bus', message)] };
  },
};

/** Records and acknowledges the id of each event that it receives, including duplicates. */
const subscriber: Program<readonly string[], BusMessage> = {
  init: () => [],
  step: (received, input) => {
    if (input.kind !== 'message' || input.message.kind !== 'event') return { state: received, effects: [] };
    const { delivery, metadata } = input.message;
    const { id } = metadata;
    return { state: [...received, id], effects: [send(input.from, { kind: 'acknowledge', delivery, id })] };
  },
};

/** The id of an event, such as `OrderPaid 7`, begins with its type. */
const eventOf = (id: string): NewEvent => ({
  event: { type: id.split(' ')[0]!, data: {} },
  metadata: { id },
});

const subscribers = { shipping: ['OrderPaid'], invoicing: ['OrderPaid', 'OrderShipped'] };

const publish = (at: number, id: string): ScriptLine<string> => ({
  at,
  intervention: { kind: 'request', client: 'c', to: 'orders', command: id },
});

function run(script: readonly ScriptLine<string>[]) {
  const world = createWorld<unknown, BusMessage, string>({
    seed: 1,
    nodes: {
      bus: bus({ subscribers }) as Program<unknown, BusMessage, never, never>,
      orders: publisher as Program<unknown, BusMessage, never>,
      shipping: subscriber as Program<unknown, BusMessage, never>,
      invoicing: subscriber as Program<unknown, BusMessage, never>,
    },
    faults: { network: { latency: { kind: 'constant', ms: 10 } } },
    script: script as readonly ScriptLine<never>[],
  });
  world.run();
  return {
    world,
    shipping: world.state('shipping') as readonly string[],
    invoicing: world.state('invoicing') as readonly string[],
    publisher: world.state('orders') as readonly BusMessage[],
  };
}

describe('A bus', () => {
  it('delivers an event only to the subscribers of its topic', () => {
    const { shipping, invoicing, publisher } = run([publish(0, 'OrderPaid 7'), publish(5, 'OrderShipped 7')]);
    expect(shipping).toEqual(['OrderPaid 7']);
    expect(invoicing).toEqual(['OrderPaid 7', 'OrderShipped 7']);
    expect(publisher).toEqual([
      { kind: 'published', id: 'OrderPaid 7' },
      { kind: 'published', id: 'OrderShipped 7' },
    ]);
  });

  it('delivers nothing again once everything is acknowledged', () => {
    const { world } = run([publish(0, 'OrderPaid 7')]);
    expect(world.now).toBe(40);
  });

  describe('that delivers at least once', () => {
    it('keeps events in order for a subscriber that is down, and delivers them to the others', () => {
      const { shipping, invoicing } = run([
        { at: 0, intervention: { kind: 'crash', node: 'shipping' } },
        publish(10, 'OrderPaid 7'),
        publish(20, 'OrderPaid 8'),
        { at: 500, intervention: { kind: 'restart', node: 'shipping' } },
      ]);
      expect(shipping).toEqual(['OrderPaid 7', 'OrderPaid 8']);
      expect(invoicing).toEqual(['OrderPaid 7', 'OrderPaid 8']);
    });

    it('delivers again when the event is lost', () => {
      const { shipping } = run([
        { at: 0, intervention: { kind: 'lose', from: 'bus', to: 'shipping', nth: 1 } },
        publish(0, 'OrderPaid 7'),
      ]);
      expect(shipping).toEqual(['OrderPaid 7']);
    });

    it('delivers twice when the acknowledgment is lost', () => {
      const { shipping } = run([
        { at: 0, intervention: { kind: 'lose', from: 'shipping', to: 'bus', nth: 1 } },
        publish(0, 'OrderPaid 7'),
      ]);
      expect(shipping).toEqual(['OrderPaid 7', 'OrderPaid 7']);
    });

    it('delivers an event twice when it is published twice', () => {
      const { shipping } = run([publish(0, 'OrderPaid 7'), publish(50, 'OrderPaid 7')]);
      expect(shipping).toEqual(['OrderPaid 7', 'OrderPaid 7']);
    });

    it('delivers every event that it confirmed, wherever in a step it crashes', () => {
      for (let after = 0; after < 8; after++)
        for (const at of [20, 31, 41, 42]) {
          const { shipping, invoicing, publisher } = run([
            publish(10, 'OrderPaid 7'),
            publish(20, 'OrderPaid 8'),
            { at, intervention: { kind: 'crash', node: 'bus', point: { after } } },
            { at: 200, intervention: { kind: 'crash', node: 'bus' } },
            { at: 250, intervention: { kind: 'restart', node: 'bus' } },
          ]);
          const confirmed = publisher.flatMap((message) =>
            message.kind === 'published' ? [message.id] : [],
          );
          expect(shipping, `crash at ${at} after ${after}`).toEqual(expect.arrayContaining(confirmed));
          expect(invoicing, `crash at ${at} after ${after}`).toEqual(expect.arrayContaining(confirmed));
        }
    });
  });
});
