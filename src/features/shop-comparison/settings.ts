import { architectureNames, type ArchitectureName, type ShopFault } from '../../systems/shop/architecture.ts';
import type { Time } from '../../sim/index.ts';

/** Everything that the learner can configure. The same settings always give the same run. */
export interface ShopSettings {
  readonly architecture: ArchitectureName;
  readonly faults: readonly FaultId[];
  readonly seed: number;
  /** The selected time; null for the end of the run. */
  readonly at: Time | null;
}

interface FaultChoice {
  readonly words: string;
  /** When the fault happens, and how severe it is. */
  readonly about: string;
  readonly does: ShopFault;
}

/** Network faults end when the workload's last request has been made. */
const workloadEnd = 1500;

/** The faults that the learner can turn on, each timed to affect the standard workload. */
export const faultChoices = {
  'orders-down': {
    words: 'order service is down',
    about: 'from 480 to 690 ms: it has published a payment, but can’t respond to queries about it',
    does: { kind: 'down', node: 'orders', from: 480, until: 690 },
  },
  'users-down': {
    words: 'user service is down',
    about: 'from 440 to 850 ms: no service can query for an address',
    does: { kind: 'down', node: 'users', from: 440, until: 850 },
  },
  'shipping-down': {
    words: 'shipping service is down',
    about: 'from 690 to 1000 ms: orders are paid, but not packed',
    does: { kind: 'down', node: 'shipping', from: 690, until: 1000 },
  },
  cut: {
    words: 'user service is partitioned',
    about: 'from 705 to 1000 ms: it’s running, but other services can’t reach it',
    does: { kind: 'cut', node: 'users', from: 705, until: 1000 },
  },
  loss: {
    words: 'messages get lost',
    about: 'one in ten, until 1500 ms',
    does: { kind: 'network', loss: 0.1, until: workloadEnd },
  },
  duplicates: {
    words: 'messages are duplicated',
    about: 'one in five, until 1500 ms',
    does: { kind: 'network', duplication: 0.2, until: workloadEnd },
  },
  reordering: {
    words: 'messages are reordered',
    about: 'one in four is delayed, until 1500 ms',
    does: { kind: 'network', reordering: 0.25, until: workloadEnd },
  },
} as const satisfies Readonly<Record<string, FaultChoice>>;

export type FaultId = keyof typeof faultChoices;
export const faultIds = Object.keys(faultChoices) as readonly FaultId[];

/** At 487 ms, the first payment is in flight to the services that act on it. */
export const defaultShopSettings: ShopSettings = {
  architecture: 'notification',
  faults: [],
  seed: 1,
  at: 487,
};

/** The fault that the comparison opens with, for its question about delayed parcels. */
export const initialFault: FaultId = 'users-down';

export const toggleFault = (setting: ShopSettings, fault: FaultId): ShopSettings => {
  const isOn = setting.faults.includes(fault);
  return {
    ...setting,
    faults: faultIds.filter((id) => (id === fault ? !isOn : setting.faults.includes(id))),
  };
};

/** Combines all network faults into one, because each of them would reset the others. */
export function toShopFaults(faults: readonly FaultId[]): readonly ShopFault[] {
  const all = faults.map((id): ShopFault => faultChoices[id].does);
  const network = all.filter((each) => each.kind === 'network');
  const rest = all.filter((each) => each.kind !== 'network');
  return network.length === 0 ? rest : [...rest, Object.assign({}, ...network) as ShopFault];
}

export const isArchitectureName = (name: string): name is ArchitectureName =>
  (architectureNames as readonly string[]).includes(name);
export const isFaultId = (name: string): name is FaultId => Object.hasOwn(faultChoices, name);
