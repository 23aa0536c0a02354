/** A command from a client. The comment above each command shows how a scenario writes it. */
export type ShopCommand =
  /** `create ana in Berlin, DE` */
  | {
      readonly kind: 'create-user';
      readonly user: string;
      readonly address: string;
      readonly country: Country;
    }
  /** `move ana to Bonn` */
  | { readonly kind: 'move-user'; readonly user: string; readonly address: string }
  /** `order 7: lamp for 100.00 by ana` */
  | {
      readonly kind: 'place-order';
      readonly order: number;
      readonly item: string;
      readonly cents: number;
      readonly user: string;
    }
  /** `pay 7` */
  | { readonly kind: 'pay-order'; readonly order: number };

/** A query from a client: `list users`. */
export interface ShopQuery {
  readonly kind: 'list-users';
  /**
   * `list users from position 3`: the position that a lagging reader must have reached before it responds.
   */
  readonly minPosition?: number;
}

export type ShopRequest = ShopCommand | ShopQuery;

export const countries = ['DE', 'FR'] as const;
export type Country = (typeof countries)[number];

export type ShopReply =
  /**
   * `position` is set if other nodes serve the queries: a reader shows the change once it has reached this
   * position.
   */
  | { readonly kind: 'done'; readonly position?: number }
  | { readonly kind: 'rejected'; readonly reason: string }
  /** The lines of a query's result, as this reader currently sees them. */
  | { readonly kind: 'result'; readonly lines: readonly string[] };

/**
 * The rules of the orders service. They should take 10 % off *from* 100.00, but release 1 takes it off only *above*
 * 100.00. Release 2 corrects this. Only an order of exactly 100.00 shows the difference.
 */
export type Release = 1 | 2;

/** @returns cents, without tax */
export const totalOf = (release: Release, cents: number): number =>
  (release === 1 ? cents > 10_000 : cents >= 10_000) ? cents - Math.floor(cents / 10) : cents;
