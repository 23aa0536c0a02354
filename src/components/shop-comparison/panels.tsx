import { useMemo } from 'react';
import type { ShopArchitecture } from '../../systems/shop/architecture.ts';
import type { NodeId, Trace, TraceEvent } from '../../sim/index.ts';
import { requestsUpTo } from '../../features/shop-comparison/client-requests.ts';
import { storeHistory } from '../../features/shop-comparison/store-history.ts';
import type { TimelinePanel } from '../figures/Timeline/Timeline.tsx';
import { RequestList } from './RequestList.tsx';
import { Stores } from './Stores.tsx';

/**
 * The timeline's inspector panels: what every service stores, and which responses the clients have received,
 * at each event.
 */
export function useShopPanels(architecture: ShopArchitecture, trace: Trace): readonly TimelinePanel[] {
  return useMemo(() => {
    const storesAt = storeHistory(architecture, trace);
    const stores = (event: number) => (
      <Stores
        nodes={storesAt(event)}
        selectedNode={nodeOf(trace.events[event]!)}
        when={`At ${trace.events[event]!.at} ms`}
      />
    );
    return [
      { name: 'Stores', isOpen: true, show: stores },
      { name: 'Requests', show: (event) => <RequestList asked={requestsUpTo(trace, event)} /> },
    ];
  }, [architecture, trace]);
}

/** The node at which an event is shown. A lost message is shown at its receiver. */
function nodeOf(event: TraceEvent): NodeId | undefined {
  if (event.kind === 'lose') return event.to;
  return 'node' in event ? event.node : undefined;
}
