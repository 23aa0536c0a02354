package bank;

import io.aeron.CommonContext;
import io.aeron.cluster.ClusterMember;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.util.StringJoiner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Addresses and resources. Timeouts and limits are Aeron's defaults: change
 * them with system properties.
 */
final class Config {
  /**
   * The schema version that a member activates when it becomes the leader.
   * Raise it only once every member runs a release with that schema: earlier
   * releases stop when it's activated, so you can't roll back to them. They
   * also stop at a snapshot with that schema, even before the activation.
   */
  static final int LOG_VERSION = 1;

  static final int MEMBER_COUNT = Integer.getInteger("bank.members", 3);

  /** For ingress, consensus, the log, catching up and the archive. */
  static final int PORTS_PER_MEMBER = 5;

  static final int FIRST_PORT =
      Integer.parseInt(System.getenv().getOrDefault("FIRST_PORT", "4840"));

  /** Each member's ID and UDP endpoints: "0,host:port,...|1,host:port,..." */
  static final String MEMBERS =
      System.getProperty("aeron.cluster.members", localMembers());

  static final String INGRESS_ENDPOINTS =
      ClusterMember.ingressEndpoints(ClusterMember.parse(MEMBERS));

  private static String localMembers() {
    var members = new StringJoiner("|");
    for (int id = 0; id < MEMBER_COUNT; id++) {
      var member = new StringJoiner(",").add(String.valueOf(id));
      for (int index = 0; index < PORTS_PER_MEMBER; index++) {
        member.add("127.0.0.1:" + (FIRST_PORT + id * PORTS_PER_MEMBER + index));
      }
      members.add(member.toString());
    }
    return members.toString();
  }

  /** Sleeping spares a laptop, but adds about a millisecond at every hop. */
  static IdleStrategy idleStrategy() {
    return new SleepingMillisIdleStrategy(1);
  }

  /** One thread and small buffers. A 64 KB term limits a message to 8 KB. */
  static MediaDriver.Context mediaDriver(String name) {
    return new MediaDriver.Context()
        .aeronDirectoryName(CommonContext.getAeronDirectoryName() + "-" + name)
        .dirDeleteOnShutdown(true)
        .threadingMode(ThreadingMode.SHARED)
        .sharedIdleStrategy(idleStrategy())
        .publicationTermBufferLength(64 * 1024)
        .ipcTermBufferLength(64 * 1024)
        .counterValuesBufferLength(1024 * 1024);
  }
}
