import { cqrsWithStandbyReader } from '../cqrs.ts';

export const system = cqrsWithStandbyReader();
