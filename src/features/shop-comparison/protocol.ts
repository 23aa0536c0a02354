import type { ArchitectureName } from '../../systems/shop/architecture.ts';
import type { ShopRun } from '../../systems/shop/run.ts';
import type { Compared, Inputs } from './comparison.ts';

/** The page's request to the worker that runs the shops. */
export interface Ask {
  readonly number: number;
  readonly inputs: Inputs;
  /** Which run to do first. */
  readonly first: ArchitectureName;
}

/** One run of the request with this number. */
export interface Told extends Pick<Compared, 'answers'> {
  readonly number: number;
  readonly name: ArchitectureName;
  readonly run: Omit<ShopRun, 'architecture'>;
}
