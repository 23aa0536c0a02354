import type { DirectBuffer } from '../buffer.ts';
import type { ClientMessageCodec } from '../client.ts';
import type { ClientSession, Cluster } from '../service.ts';
import { customerNames } from './bid-protocol.ts';
import { putLongs, sendLongs } from './longs.ts';

export interface Reservation {
  customerId: number;
  seats: number;
}

const RESERVE = 1;
const PAY = 2;
const timeToPayMs = 3_000;

/**
 * A box office without its snapshot, which the exercise `aeron-cluster/service-snapshot` adds. An unpaid reservation
 * expires after three seconds, when the timer with its ID fires. The subclass declares the state, so that the learner
 * sees all of it.
 */
export abstract class AbstractBoxOffice {
  abstract seatsLeft: number;
  abstract nextReservationId: number;
  abstract reservations: Map<number, Reservation>;
  cluster!: Cluster;

  /** Responds with the reservation's ID or the number of seats sold, or 0 for a rejection, and the seats left. */
  onSessionMessage(
    session: ClientSession | null,
    timestamp: number,
    buffer: DirectBuffer,
    offset: number,
  ): void {
    const longAt = (index: number) => buffer.getLong(offset + 8 * index);
    const result =
      longAt(1) === PAY
        ? pay(this, longAt(2))
        : reserve(this, { seats: longAt(2), customerId: longAt(3) }, timestamp);
    if (session !== null) sendLongs(this.cluster, session, [longAt(0), result, this.seatsLeft]);
  }

  onTimerEvent(correlationId: number): void {
    this.seatsLeft += this.reservations.get(correlationId)?.seats ?? 0;
    this.reservations.delete(correlationId);
  }

  onSessionOpen(): void {}
  onSessionClose(): void {}
  onRoleChange(): void {}
  onTerminate(): void {}
}

function reserve(office: AbstractBoxOffice, reservation: Reservation, timestamp: number): number {
  if (reservation.seats > office.seatsLeft) return 0;
  const id = office.nextReservationId++;
  office.seatsLeft -= reservation.seats;
  office.reservations.set(id, reservation);
  while (!office.cluster.scheduleTimer(id, timestamp + timeToPayMs)) office.cluster.idleStrategy.idle();
  return id;
}

function pay({ cluster, reservations }: AbstractBoxOffice, id: number): number {
  while (!cluster.cancelTimer(id)) cluster.idleStrategy.idle();
  const seats = reservations.get(id)?.seats ?? 0;
  reservations.delete(id);
  return seats;
}

/** Requests as text: `reserve 2 for Ana`, `pay 1`. */
export const boxOfficeProtocol: ClientMessageCodec = {
  encode(text, correlationId, buffer) {
    const [verb, amount, , name = 'nobody'] = text.split(' ');
    return putLongs(buffer, [
      correlationId,
      verb === 'pay' ? PAY : RESERVE,
      Number(amount),
      customerNames.indexOf(name),
    ]);
  },
  decode: (buffer) => ({
    correlationId: buffer.getLong(0),
    text: `${buffer.getLong(8) > 0 ? `OK (${buffer.getLong(8)})` : 'rejected'}, ${buffer.getLong(16)} seats left`,
  }),
};
