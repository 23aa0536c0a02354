import { useLayoutEffect, useRef, type MouseEvent, type ReactNode } from 'react';
import type { Face, Puzzle } from '../../../puzzles/puzzle.ts';
import type { ModelAction, Packet, GlobalState } from '../../../sim/model-check/global-state.ts';
import { Button } from '../../ui/Button.tsx';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import { arrive, leave } from './flight.ts';
import styles from './Table.module.css';

interface TableProps {
  readonly puzzle: Puzzle;
  readonly at: GlobalState;
  readonly isLossy: boolean;
  /** A move that the reader is advised to make. */
  readonly advised?: ModelAction | undefined;
  readonly onMove: (move: ModelAction) => void;
  /** Stands between the nodes instead of the messages, when the game is over. */
  readonly children?: ReactNode;
}

/** The nodes, and between them the messages in flight. A message waits until the reader decides. */
export function Table({ puzzle, at, isLossy, advised, onMove, children }: TableProps) {
  const table = useRef<HTMLDivElement>(null);
  const known = useRef<readonly Packet[]>([]);
  const isBusy = useRef(false);
  const { packets } = at;

  useLayoutEffect(() => {
    const before = known.current;
    known.current = packets;
    arrive(table.current!, (place) => !before.includes(packets[place]!));
  }, [packets]);

  const press = (event: MouseEvent<HTMLButtonElement>, move: ModelAction) => {
    if (isBusy.current) return;
    isBusy.current = true;
    const card = event.currentTarget.closest<HTMLElement>('[data-packet]');
    void leave(table.current!, card, move).then(() => {
      isBusy.current = false;
      onMove(move);
    });
  };
  const isAdvised = (kind: ModelAction['kind'], what: unknown) =>
    advised?.kind === kind &&
    JSON.stringify('packet' in advised ? advised.packet : advised.node) === JSON.stringify(what);

  return (
    <div ref={table} className={styles.table} data-seats={puzzle.seats.length}>
      {puzzle.seats.map((node, seat) => (
        <Seat key={node} node={node} seat={seat} face={puzzle.face(node, at)}>
          {node in at.left.crashes && !children && (
            <Button
              className={styles.plug}
              disabled={at.left.crashes[node] === 0}
              data-advised={isAdvised('crash', node) || undefined}
              onClick={(event) => press(event, { kind: 'crash', node })}
            >
              {at.left.crashes[node] === 0 ? 'No crashes left' : 'Crash'}
            </Button>
          )}
        </Seat>
      ))}
      <div className={styles.wire}>
        {children ?? (
          <ul aria-label="Messages in flight">
            {packets.map((packet, place) => {
              const { text, note, hue } = puzzle.card(packet);
              const to = puzzle.face(packet.to, at).name;
              const powers = [isLossy && 'lose', at.left.copies > 0 && 'copy'] as const;
              return (
                <li
                  // A new message must not take over the focus of one that is gone: the next press would lose it, too.
                  key={`${place} ${text} ${to}`}
                  className={styles.card}
                  data-packet={place}
                  data-to={puzzle.seats.indexOf(packet.to)}
                  data-from={puzzle.seats.indexOf(packet.from)}
                  style={hue === undefined ? undefined : { ['--hue' as string]: `var(--ls-hue-${hue})` }}
                >
                  <Button
                    className={styles.deliver}
                    data-next={place === 0 || undefined}
                    data-advised={isAdvised('deliver', packet) || undefined}
                    onClick={(event) => press(event, { kind: 'deliver', packet })}
                  >
                    <span>Deliver</span> <b>{text}</b> {note && <small>{note}</small>}
                    <VisuallyHidden> to {to}</VisuallyHidden>
                  </Button>
                  {powers.map(
                    (kind) =>
                      kind && (
                        <Button
                          key={kind}
                          data-advised={isAdvised(kind, packet) || undefined}
                          onClick={(event) => press(event, { kind, packet })}
                        >
                          {kind === 'lose' ? 'Lose' : 'Copy'}
                          <VisuallyHidden>
                            {' '}
                            {text} to {to}
                          </VisuallyHidden>
                        </Button>
                      ),
                  )}
                </li>
              );
            })}
          </ul>
        )}
      </div>
    </div>
  );
}

interface SeatProps {
  readonly node: string;
  readonly seat: number;
  readonly face: Face;
  readonly children: ReactNode;
}

function Seat({ node, seat, face: { name, stamps, notes = [] }, children }: SeatProps) {
  return (
    <section className={styles.seat} data-seat={seat} data-node={node} aria-label={name}>
      <p className={styles.name}>{name}</p>
      <ul className={styles.stamps} data-many={stamps.length > 1 || undefined}>
        {stamps.map(({ text, note, is }, place) => (
          <li key={`${place} ${is}`} data-is={is}>
            {is === 'empty' || is === 'wanted' ? <VisuallyHidden>not yet: </VisuallyHidden> : null}
            <b>{text}</b> {note && <small>{note}</small>}
          </li>
        ))}
      </ul>
      {notes.map(({ text, is }, place) => (
        <p key={place} className={styles.note} data-is={is}>
          {text}
        </p>
      ))}
      {children}
    </section>
  );
}
