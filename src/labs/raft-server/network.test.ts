import { describe, expect, it } from 'vitest';
import { listenForFramedValues, openReconnectingLink } from './network.ts';

describe('a link', () => {
  it('is opened again when the other side has restarted, and loses what was sent meanwhile', async () => {
    let onReceived: (value: unknown) => void = () => {};
    const next = () => new Promise((resolve) => (onReceived = resolve));
    const first = await listenForFramedValues(0, (value) => onReceived(value));
    let up: () => void = () => {};
    let down: () => void = () => {};
    const opened = new Promise<void>((resolve) => (up = resolve));
    const broken = new Promise<void>((resolve) => (down = resolve));
    const link = openReconnectingLink(first.port, { onUp: () => up(), onDown: () => down() });
    await opened;
    const one = next();
    link.send('one');
    expect(await one).toBe('one');

    const again = new Promise<void>((resolve) => (up = resolve));
    first.close();
    await broken;
    expect(link.isUp()).toBe(false);
    link.send('two');
    const second = await listenForFramedValues(first.port, (value) => onReceived(value));
    await again;
    const three = next();
    link.send('three');
    expect(await three).toBe('three');
    link.close();
    second.close();
  });

  it('carries responses back', async () => {
    const server = await listenForFramedValues(0, (value, from) => from.send(`${String(value)}, too`));
    const answer = await new Promise((resolve) => {
      const link = openReconnectingLink(server.port, {
        onUp: () => link.send('hello'),
        onValue(value) {
          link.close();
          resolve(value);
        },
      });
    });
    server.close();
    expect(answer).toBe('hello, too');
  });
});
