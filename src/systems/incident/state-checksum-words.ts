import { hash32 } from '../../lib/data/fnv1a.ts';

const adjectives =
  'red blue green white black grey brown golden silver yellow old new small tall round quiet long narrow empty warm cold early late heavy light open broken wooden distant hidden famous tiny'.split(
    ' ',
  );
const nouns =
  'lamp ferry crane bridge harbour ticket lighthouse ledger clock theatre warehouse sluice pilot seat cable key letter coin door window train boat garden mirror piano umbrella bicycle river kettle stamp candle map anchor apple basket bell bottle button carpet castle chair circus compass desert drum engine feather forest fountain glove guitar hammer island ladder lemon magnet market monkey mountain needle orange parrot pillow rocket'.split(
    ' ',
  );

/** Two words that people can compare aloud: `white seat`. Different words mean different data; one change in 2,048 goes unnoticed. */
export function checksumWords(data: unknown): string {
  const hash = hash32(JSON.stringify(data));
  // The lower bits of this hash differ least between texts that are nearly the same.
  const bits = (hash ^ (hash >>> 16)) & 2_047;
  return `${adjectives[bits >> 6]} ${nouns[bits & 63]}`;
}
