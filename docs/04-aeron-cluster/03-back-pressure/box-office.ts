import {
  ADMIN_ACTION,
  BACK_PRESSURED,
  ExpandableArrayBuffer,
  type Application,
  type ClientSession,
  type Cluster,
  type ClusteredService,
  type DirectBuffer,
  type ExclusivePublication,
  type Image,
} from '#course/aeron';

/** The results of `offer` that are worth retrying. */
const RETRYABLE: number[] = [BACK_PRESSURED, ADMIN_ACTION];

/** Sells numbered seats in order. */
class BoxOffice implements ClusteredService {
  private sold = 0;
  private cluster!: Cluster;
  private readonly buffer = new ExpandableArrayBuffer();
  private readonly maxAttempts: number;

  constructor(maxAttempts: number) {
    this.maxAttempts = maxAttempts;
  }

  /** Called on every member, once per committed request. */
  onSessionMessage(
    session: ClientSession | null,
    _timestamp: number,
    request: DirectBuffer,
    offset: number,
  ): void {
    const correlationId = request.getLong(offset);
    this.sold += 1;
    if (session !== null) this.respond(session, correlationId);
  }

  private respond(session: ClientSession, correlationId: number): void {
    this.buffer.putLong(0, correlationId); // echo the request ID
    this.buffer.putLong(8, this.sold);
    // Bounded, so that a client that has stopped reading can't block the rest.
    for (let attempt = 1; attempt <= this.maxAttempts; attempt++) {
      if (!RETRYABLE.includes(session.offer(this.buffer, 0, 16))) return;
      this.cluster.idleStrategy.idle();
    }
  }

  /** Retries without a limit, so use it only for snapshots. */
  private offerWithRetry(offer: () => number): number {
    const { idleStrategy } = this.cluster;
    idleStrategy.reset();
    let result = offer();
    while (RETRYABLE.includes(result)) {
      idleStrategy.idle();
      result = offer();
    }
    return result;
  }

  /** Writes all of the state. */
  onTakeSnapshot(snapshot: ExclusivePublication): void {
    this.buffer.putLong(0, this.sold);
    const result = this.offerWithRetry(() => snapshot.offer(this.buffer, 0, 8));
    if (result < 0) throw new Error('No snapshot was written.');
  }

  /** `image` is the latest snapshot, or null if there is none. */
  onStart(cluster: Cluster, image: Image | null): void {
    this.cluster = cluster;
    if (image !== null) this.loadSnapshot(image);
  }

  private loadSnapshot(image: Image): void {
    while (!image.isEndOfStream) {
      const fragments = image.poll((buffer, offset) => {
        this.sold = buffer.getLong(offset);
      }, 1);
      this.cluster.idleStrategy.idle(fragments);
    }
  }

  onSessionOpen(): void {}
  onSessionClose(): void {}
  onTimerEvent(): void {}
  onRoleChange(): void {}
  onTerminate(): void {}
}

export const boxOffice = (maxAttempts: number): Application => ({
  service: () => new BoxOffice(maxAttempts),
  protocol: {
    encode(_command, correlationId, buffer) {
      buffer.putLong(0, correlationId);
      return 8;
    },
    decode: (buffer) => ({
      correlationId: buffer.getLong(0),
      text: `seat ${buffer.getLong(8)}`,
    }),
  },
});
