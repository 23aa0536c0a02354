import type { System } from '../../../sim/index.ts';
import { crane } from './crane.ts';
import { customs } from './customs.ts';
import { dryDock } from './dry-dock.ts';
import { ferry } from './ferry.ts';
import { harbourMaster } from './harbour-master.ts';
import type { Hunt } from './hunt.ts';
import { lighthouse } from './lighthouse.ts';
import { pilotBoat } from './pilot-boat.ts';
import { sluice } from './sluice.ts';
import { ticketOffice } from './ticket-office.ts';
import { tideTable } from './tide-table.ts';
import { tollBridge } from './toll-bridge.ts';
import { warehouse } from './warehouse.ts';
import { clusterWithBug } from './inject-bug.ts';

/** In order of difficulty. */
export const hunts: readonly Hunt[] = [
  lighthouse,
  sluice,
  ferry,
  ticketOffice,
  tideTable,
  tollBridge,
  customs,
  dryDock,
  crane,
  pilotBoat,
  warehouse,
  harbourMaster,
];

/** @throws RangeError if there is no such hunt */
export function huntNamed(name: string): Hunt {
  const hunt = hunts.find((each) => each.name === name);
  if (hunt === undefined)
    throw new RangeError(
      `There is no bug hunt “${name}”. Choose one of ${hunts.map((each) => each.name).join(', ')}.`,
    );
  return hunt;
}

/**
 * The size of a hunt cluster's session table. With more clients, a request can take effect twice even without
 * the bug.
 */
export const maxHuntClients = 4;

/** The name of a hunt’s system: `hunt-lighthouse`, or `hunt-lighthouse-repaired` without the bug. */
export const huntSystemName = ({ name }: Hunt, isRepaired = false): string =>
  `hunt-${name}${isRepaired ? '-repaired' : ''}`;

/** The system of a hunt by its name, or undefined if there is none. */
export function huntSystem(name: string): System | undefined {
  const hunt = hunts.find((each) => [huntSystemName(each), huntSystemName(each, true)].includes(name));
  return hunt && buildHuntSystem(hunt, name === huntSystemName(hunt, true));
}

/**
 * The cluster of a hunt. Every message takes 10 ms, so a learner can calculate when things happen. Pre-vote
 * is off, so a server whose election timer fires starts a new term.
 */
export function buildHuntSystem({ cluster, bug }: Hunt, isRepaired = false): System {
  const options = { preVote: false, maxSessions: maxHuntClients, ...cluster };
  return {
    ...clusterWithBug(options, isRepaired ? {} : bug),
    faults: { network: { latency: { kind: 'constant', ms: 10 } } },
  };
}
