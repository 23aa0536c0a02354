import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;

/** The lesson's Java listings. Abstract, to leave out the other callbacks. */
abstract class Auction implements ClusteredService {
  private Cluster cluster;
  private long deadline;

  private void schedule(long correlationId) {
    while (!cluster.scheduleTimer(correlationId, deadline)) {
      cluster.idleStrategy().idle();
    }
  }

  @Override
  public void onTimerEvent(long correlationId, long timestamp) {
    if (timestamp < deadline) {
      schedule(correlationId); // the deadline has moved
      return;
    }
    closeAuction();
  }

  abstract void closeAuction();
}
