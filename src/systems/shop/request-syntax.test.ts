import { describe, expect, it } from 'vitest';
import { parseShopRequest } from './request-syntax.ts';

describe('The request texts of a scenario', () => {
  it('are read as requests', () => {
    expect(parseShopRequest('create ana in Berlin, DE')).toEqual({
      kind: 'create-user',
      user: 'ana',
      address: 'Berlin',
      country: 'DE',
    });
    expect(parseShopRequest('move ana to Bad Homburg')).toMatchObject({
      user: 'ana',
      address: 'Bad Homburg',
    });
    expect(parseShopRequest('order 7: desk lamp for 100.05 by ana')).toEqual({
      kind: 'place-order',
      order: 7,
      item: 'desk lamp',
      cents: 10005,
      user: 'ana',
    });
    expect(parseShopRequest('  pay   7 ')).toEqual({ kind: 'pay-order', order: 7 });
    expect(parseShopRequest('list users')).toEqual({ kind: 'list-users' });
  });

  it.each([
    ['dance', '“dance” is not a request. Requests begin with create, move, order, pay, list.'],
    ['creat ana in Berlin, DE', '“creat” is not a request. Write: create ana in Berlin, DE'],
    ['create ana', '“create ana” is not a valid create request. Write: create ana in Berlin, DE'],
    ['create ana in Rome, IT', 'The shop does not deliver to IT, only to DE and FR.'],
    [
      'create ana in Rome, constructor',
      '“create ana in Rome, constructor” is not a valid create request. Write: create ana in Berlin, DE',
    ],
    [
      'order 7: lamp for 100 by ana',
      '“order 7: lamp for 100 by ana” is not a valid order request. Write: order 7: lamp for 100.00 by ana',
    ],
    [
      'order 7: lamp for 0.00 by ana',
      'An order must cost more than 0.00. Write: order 7: lamp for 100.00 by ana',
    ],
    ['pay all', '“pay all” is not a valid pay request. Write: pay 7'],
    ['pay 0', '“pay 0” is not a valid pay request. Write: pay 7'],
    ['list orders', '“list orders” is not a valid list request. Write: list users'],
    ['', '“” is not a request. Requests begin with create, move, order, pay, list.'],
  ])('are rejected with a message that says what to write: %s', (words, message) => {
    expect(() => parseShopRequest(words)).toThrow(new Error(message));
  });
});
