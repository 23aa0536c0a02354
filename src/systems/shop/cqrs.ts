import { createShopSystem } from './build-architecture.ts';
import { readSide } from './cqrs/reader.ts';
import { writeSide } from './cqrs/write-side.ts';

/** A write model for users, and a read model that's derived from its changes. */
export const cqrsSystem = createShopSystem({ services: { users: writeSide, 'user-list': readSide } });
