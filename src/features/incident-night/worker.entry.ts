import { simulateIncident } from '../../systems/incident/simulate.ts';
import type { Asked } from './worker-client.ts';

self.onmessage = ({ data }: MessageEvent<Asked>) => self.postMessage(simulateIncident(...data));
