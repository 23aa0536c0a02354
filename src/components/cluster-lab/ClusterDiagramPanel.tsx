import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { CutLink } from '../../figures/cluster-state.ts';
import {
  clusterDiagramFrame,
  clusterLayout,
  messagesInFlightAt,
  type ClusterLayout,
  type InFlightMessage,
  type TrafficKind,
} from '../../figures/diagram/cluster-lab-diagram.ts';
import { layoutWidths, type DiagramLayout, type DiagramPoint } from '../../figures/diagram/diagram.ts';
import { distance } from '../../figures/diagram/geometry.ts';
import { availableFaultActions } from '../../figures/diagram/fault-injection.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import type { NodeId } from '../../sim/index.ts';
import { findElectionTimerName, serverFaultActions } from '../../features/cluster-lab/actions.ts';
import { FrameView } from '../figures/LiveDiagram/FrameView.tsx';
import { Legend, LegendEntry } from '../figures/LiveDiagram/Legend.tsx';
import type { PlayheadStore } from '../figures/inspector/animated-store.ts';
import { Button, Select } from '../ui/Button.tsx';
import { VisuallyHidden } from '../ui/VisuallyHidden.tsx';
import { resolveSelection } from './selection.ts';
import type { LabController } from './useLabController.ts';
import type { LabViewState } from './useLabViewState.ts';
import styles from './ClusterDiagramPanel.module.css';

const meanings = {
  settled: 'committed entry (shows its term)',
  pending: 'not known to be committed',
  timer: 'election timer',
};
const trafficNames: Readonly<Record<TrafficKind, string>> = {
  vote: 'vote request',
  entries: 'entries or snapshot',
  heartbeat: 'heartbeat',
  reply: 'reply',
};
const trafficKinds = Object.keys(trafficNames) as readonly TrafficKind[];

/** The servers and their network at the playhead, with the most common faults. */
export function ClusterDiagramPanel({
  controller,
  view,
}: {
  readonly controller: LabController;
  readonly view: LabViewState;
}) {
  const { clock, lab } = controller;
  const { indexedTrace } = view.model;
  const { cuts, flights } = view.frame;
  const frame = useMemo(
    () => clusterDiagramFrame(indexedTrace, lab.moment, findElectionTimerName),
    [indexedTrace, lab.moment],
  );
  return (
    <section className={styles.cluster} aria-label="Cluster diagram">
      <FaultControls view={view} />
      <FrameView
        frame={frame}
        actions={availableFaultActions(frame)}
        onAction={({ interventions }) => view.act(interventions)}
        overlay={(layout) => <Network {...{ indexedTrace, clock, cuts, layout }} />}
      />
      <VisuallyHidden>
        {cuts.map(({ from, to }) => `The link from ${from} to ${to} is cut. `).join('')}
        Messages in flight: {flights.filter(({ fate }) => fate !== 'lost').length}.
      </VisuallyHidden>
      <Legend meanings={meanings} frame={{ ...frame, boxes: [] }}>
        {trafficKinds.map((kind) => (
          <LegendEntry key={kind} text={trafficNames[kind]}>
            <path className={styles.traffic} data-kind={kind} d={marker([10, 8], [11, 8])} />
          </LegendEntry>
        ))}
        <LegendEntry text="cut link">
          <path className={styles.cut} d="M0 8H20" />
        </LegendEntry>
      </Legend>
    </section>
  );
}

/** The keyboard shortcuts of crash, restart, pause or resume, and isolate or reconnect. */
const commonFaults = ['c', 'r', 'z', 'x'];

function FaultControls({ view: { frame, selected, act } }: { readonly view: LabViewState }) {
  const names = frame.nodes.map(({ name }) => name);
  const [picked, pick] = useState<NodeId>();
  useEffect(() => {
    if (selected?.kind === 'node') pick(selected.name);
  }, [selected]);
  const name = names.find((each) => each === picked) ?? names[0]!;
  const chosen = resolveSelection(frame, { kind: 'node', name });
  const actions =
    chosen?.kind === 'server'
      ? serverFaultActions(chosen.server).filter(({ key }) => commonFaults.includes(key))
      : [];
  return (
    <div className={styles.faults} role="group" aria-label="Faults">
      <Select
        aria-label="Server to disrupt"
        value={name}
        onChange={({ currentTarget }) => pick(currentTarget.value)}
      >
        {names.map((each) => (
          <option key={each}>{each}</option>
        ))}
      </Select>
      {actions.map(({ label, key, description, interventions }) => (
        // Restart replaces Crash, and keeps its focus.
        <Button
          key={key === 'r' ? 'c' : key}
          aria-label={`${label} ${name}`}
          title={description}
          onClick={() => act(interventions)}
        >
          {label}
        </Button>
      ))}
    </div>
  );
}

interface NetworkProps {
  readonly indexedTrace: IndexedTrace;
  readonly clock: PlayheadStore;
  readonly cuts: readonly CutLink[];
  readonly layout: DiagramLayout;
}

function Network({ indexedTrace, clock, cuts, layout }: NetworkProps) {
  const { nodes } = indexedTrace.trace;
  const places = useMemo(() => clusterLayout(nodes.length, layout), [nodes.length, layout]);
  const isCut = (from: number, to: number) =>
    cuts.some((cut) => cut.from === nodes[from] && cut.to === nodes[to]);
  // Each half of a link shows the direction that ends there, so only half of the line is red for a one-way
  // cut.
  const halves = nodes.flatMap((_, from) =>
    nodes.flatMap((_, to) => (from === to ? [] : [[from, to] as const])),
  );
  const pathOf = (wanted: boolean) =>
    halves
      .filter(([from, to]) => isCut(from, to) === wanted)
      .map(
        ([from, to]) =>
          `M${secondHalf.map((fraction) => formatPoint(places.pointOn(from, to, fraction))).join(' ')}`,
      )
      .join('');
  const viewBox = `0 0 ${layoutWidths[layout]} ${places.height}`;
  return (
    <>
      <svg className={styles.layer} viewBox={viewBox} aria-hidden>
        <path className={styles.link} d={pathOf(false)} />
        <path className={styles.cut} d={pathOf(true)} data-cuts />
      </svg>
      <Messages {...{ indexedTrace, clock, places, viewBox }} />
    </>
  );
}

const secondHalf = [0.5, 0.6, 0.7, 0.8, 0.9, 1];

interface MessagesProps extends Pick<NetworkProps, 'indexedTrace' | 'clock'> {
  readonly places: ClusterLayout;
  readonly viewBox: string;
}

/**
 * The only part that changes on every animation frame. To keep that cheap, it has its own compositing layer and one
 * element for each kind of message, bypasses React, and does nothing in the layout that is hidden.
 */
function Messages({ indexedTrace, clock, places, viewBox }: MessagesProps) {
  const layer = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const paths = layer.current!.querySelectorAll('path');
    let isShown = false;
    function markerOf({ from, to, progress }: InFlightMessage): string {
      // The margin keeps markers clear of the boxes and of each other.
      const fraction = 0.18 + 0.64 * progress;
      return marker(places.pointOn(from, to, fraction), places.pointOn(from, to, fraction + 0.01));
    }
    function draw() {
      if (!isShown) return;
      const traffic = messagesInFlightAt(indexedTrace, clock.now());
      trafficKinds.forEach((kind, index) => {
        const markers = traffic.filter((each) => each.kind === kind).map(markerOf);
        paths[index]!.setAttribute('d', markers.join(''));
      });
    }
    const observer = new ResizeObserver(([entry]) => {
      isShown = entry!.contentRect.width > 0;
      draw();
    });
    observer.observe(layer.current!);
    const unsubscribe = clock.subscribe(draw);
    return () => {
      observer.disconnect();
      unsubscribe();
    };
  }, [indexedTrace, clock, places]);
  return (
    <div ref={layer} className={styles.layer} data-moving>
      <svg className={styles.layer} viewBox={viewBox} aria-hidden>
        {trafficKinds.map((kind) => (
          <path key={kind} className={styles.traffic} data-kind={kind} />
        ))}
      </svg>
    </div>
  );
}

const formatPoint = ([x, y]: DiagramPoint) => `${Math.round(x * 4) / 4},${Math.round(y * 4) / 4}`;

/** An arrowhead at one point that aims at another. */
function marker(at: DiagramPoint, toward: DiagramPoint): string {
  const length = distance(at, toward);
  const [dx, dy] = [(toward[0] - at[0]) / length, (toward[1] - at[1]) / length];
  const corner = (ahead: number, aside: number) =>
    formatPoint([at[0] + ahead * dx - aside * dy, at[1] + ahead * dy + aside * dx]);
  return `M${corner(7, 0)} ${corner(-5, 5)} ${corner(-5, -5)}Z`;
}
