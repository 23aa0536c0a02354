import { createShopSystem } from './build-architecture.ts';
import { userListReadModel } from './cqrs/read-models.ts';
import { readModelService } from './cqrs/reader.ts';
import { writeSide } from './cqrs/write-side.ts';
import { userTable } from './domain/tables.ts';

/** A write model for users, and a read model that's derived from its changes. */
export const cqrsSystem = createShopSystem({
  services: {
    users: writeSide(userTable),
    'user-list': readModelService({ model: userListReadModel, sourceNode: 'users', queryKind: 'list-users' }),
  },
});
