import type { ShopArchitecture, ArchitectureName } from './architecture.ts';
import { carriedState } from './carried-state.ts';
import { commandSourcing } from './command-sourcing.ts';
import { cqrs } from './cqrs.ts';
import { eventSourcing } from './event-sourcing.ts';
import { notification } from './notification.ts';

/**
 * One shop, built in five ways. Its services run in the same runtime (`service-runtime.ts`) and follow the same rules (`domain`).
 * They differ in what they store:
 *
 * | shop | source of truth | what other services derive from it |
 * | --- | --- | --- |
 * | notification | rows | nothing: they query the owner |
 * | carried state | rows | copies, from events that contain them |
 * | event sourcing | events | addresses, from the events of users |
 * | command sourcing | commands | nothing: orders sends them commands |
 * | CQRS | rows | read models, one per query |
 */
export const shops: Readonly<Record<ArchitectureName, ShopArchitecture>> = {
  notification,
  'carried-state': carriedState,
  'event-sourcing': eventSourcing,
  'command-sourcing': commandSourcing,
  cqrs,
};

export const allShops: readonly ShopArchitecture[] = Object.values(shops);

export const architectureNamed = (name: string): ShopArchitecture | undefined =>
  allShops.find((shop) => shop.name === name);
