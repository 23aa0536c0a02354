import { useMemo } from 'react';
import type { ShopArchitecture } from '../../systems/shop/architecture.ts';
import type { NodeId, Trace, TraceEvent } from '../../sim/index.ts';
import { clientRequestsUpToEvent } from '../../features/shop-comparison/client-requests.ts';
import { indexStoreHistory } from '../../features/shop-comparison/store-history.ts';
import type { TimelineDetailPanel } from '../figures/Timeline/Timeline.tsx';
import { RequestList } from './RequestList.tsx';
import { DataStoresPanel } from './DataStoresPanel.tsx';

/**
 * The timeline's inspector panels: what every service stores, and which responses the clients have received,
 * at each event.
 */
export function useShopInspectorPanels(
  architecture: ShopArchitecture,
  trace: Trace,
): readonly TimelineDetailPanel[] {
  return useMemo(() => {
    const storesAt = indexStoreHistory(architecture, trace);
    const stores = (event: number) => (
      <DataStoresPanel
        nodes={storesAt(event)}
        selectedNode={nodeOf(trace.events[event]!)}
        when={`At ${trace.events[event]!.at} ms`}
      />
    );
    return [
      { name: 'Stores', isOpen: true, show: stores },
      { name: 'Requests', show: (event) => <RequestList asked={clientRequestsUpToEvent(trace, event)} /> },
    ];
  }, [architecture, trace]);
}

/** The node at which an event is shown. A lost message is shown at its receiver. */
function nodeOf(event: TraceEvent): NodeId | undefined {
  if (event.kind === 'lose') return event.to;
  return 'node' in event ? event.node : undefined;
}
