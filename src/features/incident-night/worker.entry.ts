import { simulateIncident } from '../../systems/incident/simulate.ts';
import type { IncidentRequest } from './worker-client.ts';

self.onmessage = ({ data }: MessageEvent<IncidentRequest>) => self.postMessage(simulateIncident(...data));
