import { useLayoutEffect, useRef, type MouseEvent, type ReactNode } from 'react';
import type { NodeDisplay, Puzzle } from '../../../figures/puzzles/puzzle.ts';
import type { ModelAction, Packet, GlobalState } from '../../../sim/model-check/global-state.ts';
import { Button } from '../../ui/Button.tsx';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import { animateSentMessages, animateDeliveryOrLoss } from './message-animations.ts';
import styles from './PuzzleBoard.module.css';

interface PuzzleBoardProps {
  readonly puzzle: Puzzle;
  readonly state: GlobalState;
  readonly isLossy: boolean;
  /** The move that the hint suggests. */
  readonly suggestedMove?: ModelAction | undefined;
  readonly onMove: (move: ModelAction) => void;
  /** Replaces the messages when the game is over. */
  readonly children?: ReactNode;
}

/** The nodes and the messages in flight. A message stays in flight until the reader delivers or drops it. */
export function PuzzleBoard({ puzzle, state, isLossy, suggestedMove, onMove, children }: PuzzleBoardProps) {
  const board = useRef<HTMLDivElement>(null);
  const previousPackets = useRef<readonly Packet[]>([]);
  const isBusy = useRef(false);
  const { packets } = state;

  useLayoutEffect(() => {
    const before = previousPackets.current;
    previousPackets.current = packets;
    animateSentMessages(board.current!, (index) => !before.includes(packets[index]!));
  }, [packets]);

  const press = (event: MouseEvent<HTMLButtonElement>, move: ModelAction) => {
    if (isBusy.current) return;
    isBusy.current = true;
    const card = event.currentTarget.closest<HTMLElement>('[data-packet]');
    void animateDeliveryOrLoss(board.current!, card, move).then(() => {
      isBusy.current = false;
      onMove(move);
    });
  };
  const isAdvised = (kind: ModelAction['kind'], what: unknown) =>
    suggestedMove?.kind === kind &&
    JSON.stringify('packet' in suggestedMove ? suggestedMove.packet : suggestedMove.node) ===
      JSON.stringify(what);

  return (
    <div ref={board} className={styles.board} data-node-count={puzzle.visibleNodes.length}>
      {puzzle.visibleNodes.map((node, position) => (
        <NodePanel key={node} node={node} position={position} display={puzzle.displayNode(node, state)}>
          {node in state.faultBudget.crashes && !children && (
            <Button
              className={styles.crash}
              disabled={state.faultBudget.crashes[node] === 0}
              data-advised={isAdvised('crash', node) || undefined}
              onClick={(event) => press(event, { kind: 'crash', node })}
            >
              {state.faultBudget.crashes[node] === 0 ? 'No crashes left' : 'Crash'}
            </Button>
          )}
        </NodePanel>
      ))}
      <div className={styles.network}>
        {children ?? (
          <ul className="clean-list" aria-label="Messages in flight">
            {packets.map((packet, index) => {
              const { text, note } = puzzle.labelPacket(packet);
              const to = puzzle.displayNode(packet.to, state).name;
              const faults = [isLossy && 'lose', state.faultBudget.copies > 0 && 'copy'] as const;
              return (
                <li
                  // A new message must not inherit the focus of one that is gone, or the next key press would
                  // drop it too.
                  key={`${index} ${text} ${to}`}
                  className={styles.message}
                  data-packet={index}
                  data-to={puzzle.visibleNodes.indexOf(packet.to)}
                  data-from={puzzle.visibleNodes.indexOf(packet.from)}
                >
                  <Button
                    className={styles.deliver}
                    data-next={index === 0 || undefined}
                    data-advised={isAdvised('deliver', packet) || undefined}
                    onClick={(event) => press(event, { kind: 'deliver', packet })}
                  >
                    <span>Deliver to {to}</span> <b>{text}</b> {note && <small>{note}</small>}
                  </Button>
                  {faults.map(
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

interface NodePanelProps {
  readonly node: string;
  readonly position: number;
  readonly display: NodeDisplay;
  readonly children: ReactNode;
}

function NodePanel({ node, position, display, children }: NodePanelProps) {
  const { name, role, value, unit, is, notes = [] } = display;
  return (
    <section
      className={`ls-server ${styles.node}`}
      data-position={position}
      data-node={node}
      data-role={role}
      aria-label={name}
    >
      <b>{name}</b>
      <p className={styles.value} data-is={is}>
        <b>
          {is && <span>{is === 'good' ? '✓' : '✗'} </span>}
          {value}
        </b>{' '}
        {unit}
      </p>
      {notes.map((note, index) => (
        <p key={index}>{note}</p>
      ))}
      {children}
    </section>
  );
}
