import { pageTurns } from '../cluster-lab/engine.ts';
import { allShops } from '../../systems/shop/shops.ts';
import { compare } from './comparison.ts';
import type { Ask, Told } from './protocol.ts';

const host = self as unknown as {
  onmessage: (event: MessageEvent<Ask>) => void;
  postMessage(told: Told): void;
};
let giveUp = () => {};

/** A new request replaces the previous one, because its runs are no longer needed. */
host.onmessage = ({ data: { number, inputs, first } }) => {
  giveUp();
  giveUp = compare(
    allShops,
    inputs,
    first,
    // An architecture contains functions, which cannot be sent to the page.
    ({ run: { architecture, ...run }, answers }) =>
      host.postMessage({ number, name: architecture.name, run, answers }),
    pageTurns(),
  );
};
