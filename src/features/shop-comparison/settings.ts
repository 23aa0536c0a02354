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
  readonly label: string;
  /** When the fault happens, and how severe it is. */
  readonly description: string;
  readonly fault: ShopFault;
}

/** Network faults end when the workload's last request has been made. */
const workloadEnd = 1500;

/** The faults that the learner can turn on, each timed to affect the standard workload. */
export const faultChoices = {
  'orders-down': {
    label: 'order service is down',
    description: 'from 480 to 690 ms: it has published a payment, but can’t respond to queries about it',
    fault: { kind: 'down', node: 'orders', from: 480, until: 690 },
  },
  'users-down': {
    label: 'user service is down',
    description: 'from 440 to 850 ms: no service can query for an address',
    fault: { kind: 'down', node: 'users', from: 440, until: 850 },
  },
  'shipping-down': {
    label: 'shipping service is down',
    description: 'from 690 to 1000 ms: orders are paid, but not packed',
    fault: { kind: 'down', node: 'shipping', from: 690, until: 1000 },
  },
  cut: {
    label: 'user service is partitioned',
    description: 'from 705 to 1000 ms: it’s running, but other services can’t reach it',
    fault: { kind: 'cut', node: 'users', from: 705, until: 1000 },
  },
  loss: {
    label: 'messages get lost',
    description: 'one in ten, until 1500 ms',
    fault: { kind: 'network', loss: 0.1, until: workloadEnd },
  },
  duplicates: {
    label: 'messages are duplicated',
    description: 'one in five, until 1500 ms',
    fault: { kind: 'network', duplication: 0.2, until: workloadEnd },
  },
  reordering: {
    label: 'messages are reordered',
    description: 'one in four is delayed, until 1500 ms',
    fault: { kind: 'network', reordering: 0.25, until: workloadEnd },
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
  const all = faults.map((id): ShopFault => faultChoices[id].fault);
  const network = all.filter((each) => each.kind === 'network');
  const rest = all.filter((each) => each.kind !== 'network');
  return network.length === 0 ? rest : [...rest, Object.assign({}, ...network) as ShopFault];
}

export const isArchitectureName = (name: string): name is ArchitectureName =>
  (architectureNames as readonly string[]).includes(name);
export const isFaultId = (name: string): name is FaultId => Object.hasOwn(faultChoices, name);
