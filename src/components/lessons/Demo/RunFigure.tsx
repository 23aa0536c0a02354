import { Fragment, type ComponentProps, type ReactNode } from 'react';
import type { Demo } from '../../../figures/demos/demo.ts';
import {
  describeLane,
  splitComparedScenarios,
  timeFormatter,
  truncateLanes,
  type Lanes,
} from '../../../figures/lanes/lanes.ts';
import { layOutLanes, visibleTimeRange } from '../../../figures/lanes/layout.ts';
import type { Sequence } from '../../../figures/sequence/types.ts';
import type { Time } from '../../../sim/index.ts';
import { SequenceDiagram } from '../../figures/SequenceDiagram/SequenceDiagram.tsx';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import { FaultSlider } from './Controls.tsx';
import { LanesDiagram, LanesLegend } from './LanesDiagram.tsx';
import styles from './Demo.module.css';

interface RunFigureProps<Picture = Lanes | Sequence> {
  readonly demo: Demo;
  readonly picture: Picture;
  /** The outcome, or what stands in for it. It stays on screen with the handle. */
  readonly heading: ReactNode;
  /** In pixels. */
  readonly width: number;
  /** What happens later is hidden. */
  readonly now: Time;
  /** The name of a lane to highlight. */
  readonly highlight?: string | undefined;
  /** Whether to hide the explanations, messages and cut links of two compared scenarios, which would answer the prediction. */
  readonly hidesAnswer?: boolean;
  readonly handle: Pick<ComponentProps<typeof FaultSlider>, 'at' | 'isPulsing' | 'onMove'>;
}

/** A run up to `now`, under its outcome and the handle of its fault. */
export const RunFigure = ({ picture, ...props }: RunFigureProps) =>
  'rows' in picture ? (
    <RunSequence {...props} picture={picture} />
  ) : (
    <RunLanes {...props} picture={picture} />
  );

/** Room for half of the handle at each end of a track that has no time axis to follow, in pixels. */
const trackInset = 112;

function RunSequence({ demo, picture, heading, width, now, handle }: RunFigureProps<Sequence>) {
  const { fault, time, timeOf = timeFormatter(time) } = demo;
  const rows = picture.rows.filter(({ at }) => at <= now || now >= time[1]);
  const pixelsPerMs = fault ? (width - 2 * trackInset) / (fault.to - fault.from) : 0;
  return (
    <div className={styles.sequence}>
      <div className={styles.sticky}>
        {heading}
        {fault && (
          <div className={styles.track}>
            <FaultSlider
              {...{ fault, timeOf, ...handle }}
              showsTime
              layout={{
                width,
                xOf: (at) => trackInset + (at - fault.from) * pixelsPerMs,
                timeAt: (x) => fault.from + (x - trackInset) / pixelsPerMs,
              }}
            />
          </div>
        )}
      </div>
      <SequenceDiagram sequence={{ ...picture, rows }} title={demo.title} pageSize={Infinity} />
    </div>
  );
}

const withoutNetwork = (picture: Lanes): Lanes => ({
  ...picture,
  lanes: picture.lanes.map((lane) => ({ ...lane, cuts: [] })),
  messages: [],
});

function RunLanes({
  demo,
  picture,
  heading,
  width,
  now,
  highlight,
  hidesAnswer,
  handle,
}: RunFigureProps<Lanes>) {
  const { fault, time, timeOf = timeFormatter(time), legend } = demo;
  const { branches } = picture;
  const shown = branches && hidesAnswer ? withoutNetwork(picture) : picture;
  const visibleTime = visibleTimeRange(time, Math.max(now, fault?.start ?? now));
  return (
    <>
      {heading}
      {splitComparedScenarios(shown).map((part, index) => {
        const layout = layOutLanes(part, visibleTime, width, picture.lanes);
        const scenario = branches?.both[index];
        return (
          <Fragment key={index}>
            {scenario && (
              <p className={styles.scenario}>
                <span>
                  <b>{scenario.name}</b> {!hidesAnswer && scenario.description}
                </span>{' '}
                {now >= time[1] && <b data-fails={scenario.isBroken}>{scenario.outcome}</b>}
              </p>
            )}
            {fault && (
              <div className={styles.track}>
                <FaultSlider
                  {...{ fault, layout, timeOf, ...handle }}
                  markerY={layout.lanes[part.lanes.findIndex(({ name }) => name === fault.on)]?.y}
                />
              </div>
            )}
            <LanesDiagram
              {...{ layout, now, timeOf, highlight, legend }}
              picture={part}
              held={fault && { ...fault, at: handle.at }}
              identicalUntil={branches?.indistinguishableUntil}
            />
            <VisuallyHidden>
              {truncateLanes(part, now)
                .lanes.map((lane) => describeLane(lane, timeOf, now))
                .join(' ')}
            </VisuallyHidden>
          </Fragment>
        );
      })}
      <LanesLegend picture={shown} {...{ now, legend }} />
    </>
  );
}
