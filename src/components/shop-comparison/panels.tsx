import { useMemo } from 'react';
import type { Architecture } from '../../systems/shop/architecture.ts';
import type { NodeId, Trace, TraceEvent } from '../../sim/index.ts';
import { askedBy } from '../../features/shop-comparison/client-requests.ts';
import { storeHistory } from '../../features/shop-comparison/store-history.ts';
import type { RunPanel } from '../figures/Timeline/Timeline.tsx';
import { AskedList } from './AskedList.tsx';
import { Stores } from './Stores.tsx';

/** What every service stores, and what the clients were told, at each moment of a run. The first one opens with the picture. */
export function useShopPanels(architecture: Architecture, trace: Trace): readonly RunPanel[] {
  return useMemo(() => {
    const storesAt = storeHistory(architecture, trace);
    const stores = (event: number) => (
      <Stores
        nodes={storesAt(event)}
        here={placeOf(trace.events[event]!)}
        when={`At ${trace.events[event]!.at} ms`}
      />
    );
    return [
      { name: 'Stores', isOpen: true, show: stores },
      { name: 'Requests', show: (event) => <AskedList asked={askedBy(trace, event)} /> },
    ];
  }, [architecture, trace]);
}

/** The node at which an event is shown. A lost message is shown at its receiver. */
function placeOf(event: TraceEvent): NodeId | undefined {
  if (event.kind === 'lose') return event.to;
  return 'node' in event ? event.node : undefined;
}
