import type { Scenario, System } from '../../sim/index.ts';
import { raftSystem } from './cluster.ts';
import { huntSystem } from './hunts/hunts.ts';
import { clusterOptionsFor } from './variant.ts';

/**
 * The system of a scenario: the cluster of a hunt, or the variant that its name describes.
 *
 * @throws Error if there's no system with this name
 */
export const systemFor = (scenario: Pick<Scenario, 'system' | 'nodes'>): System =>
  huntSystem(scenario.system) ?? raftSystem(clusterOptionsFor(scenario));
