import { startFrame } from './iframe-host.ts';
import type { Limits } from './protocol.ts';

// The policy of the frame forbids every connection but these.
for (const name of ['RTCPeerConnection', 'webkitRTCPeerConnection']) Reflect.deleteProperty(globalThis, name);

addEventListener(
  'message',
  (event: MessageEvent<{ limits: Limits }>) => {
    if (event.source === parent) startFrame(event.ports[0]!, event.data.limits);
  },
  { once: true },
);
