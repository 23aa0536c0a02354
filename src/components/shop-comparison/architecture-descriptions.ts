import type { ArchitectureName } from '../../systems/shop/architecture.ts';

export const architectureTitles: Readonly<Record<ArchitectureName, string>> = {
  notification: 'Notification',
  'carried-state': 'Carried state',
  'event-sourcing': 'Event sourcing',
  'command-sourcing': 'Command sourcing',
  cqrs: 'CQRS',
};

export const midSentenceArchitectureTitle = (name: ArchitectureName): string =>
  name === 'cqrs' ? architectureTitles.cqrs : architectureTitles[name].toLowerCase();

/** How each architecture gets the address for a parcel. */
export const addressSources: Readonly<Record<ArchitectureName, string>> = {
  notification: 'queries the user service',
  'carried-state': 'reads a local copy',
  'event-sourcing': 'reads a local copy',
  'command-sourcing': 'queries the user service',
  cqrs: 'queries the user service',
};

/** What to look for in a run of each architecture. */
export const architectureDescriptions: Readonly<Record<ArchitectureName, string>> = {
  notification:
    'Events are thin: “order 2 was paid”. A service that needs the address or the total queries the service that owns it.',
  'carried-state':
    'Events carry the data that consumers need. Shipping and invoicing keep local copies and send no queries. A copy is only as fresh as the last event that arrived.',
  'event-sourcing':
    'The event log is the source of truth. A service rebuilds its state from one stream, decides on the command, and appends new events only if the stream’s version hasn’t changed.',
  'command-sourcing':
    'The command log is the source of truth. Each command is logged before it’s executed or rejected, and replaying the log rebuilds the state.',
  cqrs: 'Commands go to a write model, and queries go to read models. Each read model serves one query and is updated asynchronously, so it can lag.',
};
