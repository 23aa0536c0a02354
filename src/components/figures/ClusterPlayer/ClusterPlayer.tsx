import { shownRowCount } from '../../../figures/cluster/playback.ts';
import { playheadAt } from '../../../figures/playhead.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { Field } from '../../ui/Field.tsx';
import { Announcer } from '../inspector/Announcer.tsx';
import { ClusterDiagram, type ClusterDiagramProps } from './ClusterDiagram.tsx';
import styles from './ClusterPlayer.module.css';

interface ClusterPlayerProps extends ClusterDiagramProps {
  /** Turns off screen reader announcements, for a run that changes while the reader works elsewhere. */
  readonly isQuiet?: boolean;
}

/** The live diagram of a Raft cluster's run, with the controls that move through it and a caption. */
export function ClusterPlayer({ isQuiet = false, ...diagram }: ClusterPlayerProps) {
  const { run, sequence, now, isPlaying, seek, move, toggle, pressKey } = diagram.playback;
  const row = sequence.rows[shownRowCount(run, sequence.rows, now.event) - 1];
  const caption = row?.caption ?? 'Nothing has happened yet.';
  const time = Math.floor(now.time);
  return (
    <div className={styles.player}>
      <ButtonRow className={styles.transport}>
        <Button variant="primary" data-play onClick={toggle}>
          {isPlaying ? 'Pause' : 'Play'}
        </Button>
        <Button onClick={() => move('back')}>Back</Button>
        <Button onClick={() => move('next')}>Next</Button>
        <input
          type="range"
          min={0}
          max={run.until}
          value={time}
          aria-label="Time"
          aria-valuetext={`${time} ms. ${caption}`}
          onChange={({ currentTarget }) => seek(playheadAt(run, currentTarget.valueAsNumber))}
          onKeyDown={(event) => {
            if (!(event.ctrlKey || event.metaKey || event.altKey) && pressKey(event.key))
              event.preventDefault();
          }}
        />
        <span className={styles.time}>
          <Field
            type="number"
            min={0}
            aria-label="Time in milliseconds"
            value={time}
            onChange={({ currentTarget }) => seek(playheadAt(run, currentTarget.valueAsNumber || 0))}
          />{' '}
          ms
        </span>
      </ButtonRow>
      <p className={styles.caption} data-playing={isPlaying || undefined}>
        {row && <span>{row.endsAt} ms </span>}
        {caption}
      </p>
      <ClusterDiagram {...diagram} />
      {!isQuiet && <Announcer message={isPlaying ? '' : caption} />}
    </div>
  );
}
