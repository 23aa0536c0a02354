import { useLayoutEffect, useMemo, useRef, type ReactNode } from 'react';
import { findElectionTimerName } from '../../../features/cluster-lab/actions.ts';
import { formatCuts, formatPendingRequests, formatRole } from '../../../figures/cluster/format.ts';
import { clusterFrameAt, type ClusterFrame } from '../../../figures/cluster/frame.ts';
import {
  clusterDiagramFrame,
  clusterLayout,
  drawLinks,
  drawTraffic,
  placeMessageLabels,
  trafficParts,
  type ClusterLayout,
  type TrafficPaths,
} from '../../../figures/diagram/cluster-lab-diagram.ts';
import { centerOf } from '../../../figures/diagram/geometry.ts';
import { FrameView } from '../LiveDiagram/FrameView.tsx';
import { Legend, LegendEntry } from '../LiveDiagram/Legend.tsx';
import type { InspectorSelection } from '../inspector/SelectionDetails.tsx';
import { useElementWidth } from '../../ui/useElementWidth.ts';
import type { ClusterPlayback } from './useClusterPlayback.ts';
import styles from './ClusterPlayer.module.css';

export interface ClusterDiagramProps {
  readonly playback: ClusterPlayback;
  readonly selected?: InspectorSelection;
  /** Without it, the servers and messages can't be selected. */
  readonly onSelect?: (selected: InspectorSelection) => void;
  /** Controls for the selection. */
  readonly children?: ReactNode;
}

/** In pixels, as in FrameView.module.css. */
const minWideWidth = 600;

const meanings = { settled: 'committed', pending: 'uncommitted', timer: 'election timer' };

/** The servers, their network and the waiting clients at the playhead. */
export function ClusterDiagram(props: ClusterDiagramProps) {
  const { run, now } = props.playback;
  const element = useRef<HTMLElement>(null);
  const layout = (useElementWidth(element) ?? 0) < minWideWidth ? 'narrow' : 'wide';
  const geometry = useMemo(() => clusterLayout(run.trace.nodes, layout), [run.trace.nodes, layout]);
  const frame = useMemo(
    () => clusterDiagramFrame(run, now, layout, findElectionTimerName),
    [run, now, layout],
  );
  const cluster = useMemo(() => clusterFrameAt(run, now), [run, now]);
  const { cuts, pendingRequests } = cluster;
  return (
    <section ref={element} className={styles.diagram} aria-label="Cluster diagram">
      <FrameView
        frame={frame}
        onlyLayout={layout}
        overlay={<Network {...props} {...{ geometry, cluster }} />}
      />
      <p className={styles.facts}>
        {cuts.length > 0 && `Cut links: ${formatCuts(cuts)}. `}
        {pendingRequests.length > 0 && `Waiting for a response: ${formatPendingRequests(pendingRequests)}.`}
      </p>
      <Legend meanings={meanings} frame={{ ...frame, boxes: [] }}>
        <LegendEntry text="request">
          <path className={styles.requests} d="M0 8H19m-5-4l5 4l-5 4" />
        </LegendEntry>
        <LegendEntry text="reply">
          <path className={styles.replies} d="M0 8H19" />
          <path className={styles.requests} d="M14 4l5 4l-5 4" />
        </LegendEntry>
        <LegendEntry text="cut or lost">
          <path className={styles.crosses} d="M6 4l8 8m0-8l-8 8" />
        </LegendEntry>
      </Legend>
      {props.children}
    </section>
  );
}

interface NetworkProps extends ClusterDiagramProps {
  readonly geometry: ClusterLayout;
  readonly cluster: ClusterFrame;
}

function Network({ playback, selected, onSelect, geometry, cluster }: NetworkProps) {
  const { width, height, rects } = geometry;
  const { links, cut, crosses } = drawLinks(geometry, cluster.cuts);
  const viewBox = `0 0 ${width} ${height}`;
  const chosen = cluster.flights.filter(
    ({ flight }) => selected?.kind === 'message' && flight.number === selected.number,
  );
  const percent = (part: number, total: number) => `${(100 * part) / total}%`;
  return (
    <>
      <svg className={styles.layer} viewBox={viewBox} aria-hidden>
        <path className={styles.links} d={links} />
        <path className={styles.cut} d={cut} />
        <path className={styles.crosses} d={crosses} data-cuts />
      </svg>
      <MovingMessages {...{ playback, geometry, viewBox }} />
      {!playback.isPlaying && (
        // The lab has a menu of the same messages for the keyboard.
        <svg className={styles.layer} viewBox={viewBox} aria-hidden>
          <g className={styles.chosen}>
            <Traffic paths={drawTraffic(geometry, chosen)} />
          </g>
          {placeMessageLabels(geometry, cluster.flights).map(({ flight: { number }, tip: [x, y], label }) => (
            <g
              key={number}
              className={styles.message}
              data-selectable={onSelect && ''}
              onClick={() => onSelect?.({ kind: 'message', number })}
            >
              <circle cx={x} cy={y} r={14} />
              {label && (
                <text x={centerOf(label.rect)[0]} y={centerOf(label.rect)[1] + 4}>
                  {label.text}
                </text>
              )}
            </g>
          ))}
        </svg>
      )}
      {onSelect &&
        cluster.nodes.map((node, index) => {
          const [x, y, w, h] = rects[index]!;
          return (
            <button
              key={node.name}
              type="button"
              className={`clean-btn ${styles.server}`}
              style={{
                left: percent(x, width),
                top: percent(y, height),
                width: percent(w, width),
                height: percent(h, height),
              }}
              aria-label={`${node.name} ${formatRole(node)}`}
              aria-pressed={selected?.kind === 'node' && selected.name === node.name}
              onClick={() => onSelect({ kind: 'node', name: node.name })}
            />
          );
        })}
    </>
  );
}

const Traffic = ({ paths }: { readonly paths?: TrafficPaths }) =>
  trafficParts.map((part) => (
    <path key={part} className={styles[part]} d={paths?.[part]} data-traffic={part} />
  ));

/**
 * The only part that changes on every animation frame. To keep that cheap, it has its own compositing layer and four
 * elements, and bypasses React.
 */
function MovingMessages({
  playback: { run, clock },
  geometry,
  viewBox,
}: Pick<NetworkProps, 'playback' | 'geometry'> & { readonly viewBox: string }) {
  const layer = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const elements = layer.current!.querySelectorAll('path');
    function draw() {
      const paths = drawTraffic(geometry, clusterFrameAt(run, clock.now()).flights);
      trafficParts.forEach((part, index) => elements[index]!.setAttribute('d', paths[part]));
    }
    draw();
    return clock.subscribe(draw);
  }, [run, clock, geometry]);
  return (
    <div ref={layer} className={styles.layer} data-moving>
      <svg className={styles.layer} viewBox={viewBox} aria-hidden>
        <Traffic />
      </svg>
    </div>
  );
}
