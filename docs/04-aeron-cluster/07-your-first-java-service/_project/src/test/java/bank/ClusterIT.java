package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bank.Account.Receipt;
import io.aeron.ExclusivePublication;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/**
 * Tests on a real cluster of one member. Run them with mvn -q verify. The
 * member's output is in target/cluster-tests.
 */
@Timeout(180)
class ClusterIT {
  private LocalCluster cluster;

  @BeforeEach
  void createCluster(TestInfo test) throws Exception {
    assertEquals(1, Config.MEMBER_COUNT, "Run this with mvn -q verify");
    String name = test.getTestMethod().orElseThrow().getName();
    cluster = new LocalCluster(Path.of("target", "cluster-tests", name));
  }

  @AfterEach
  void deleteCluster() {
    if (cluster != null) cluster.shutDown();
  }

  @Test
  void aRestartedClientContinuesAfterItsLastCommand() throws Exception {
    cluster.start(0);
    Receipt first;
    try (var client = newClient()) {
      first = client.deposit(client.nextCorrelationId(), 10_000);
    }
    try (var client = newClient()) {
      assertIdIsUsed(client, first.correlationId(), 500);
      assertIdIsUsed(client, first.correlationId(), 10_000);
      assertIdIsUsed(client, first.correlationId() - 1, 500);
      assertEquals(first, client.receiptAtStart());

      long id = client.nextCorrelationId();
      assertEquals(10_500, client.deposit(id, 500).balance());
      assertIdIsUsed(client, id, 600);
      assertEquals(10_500, client.deposit(id, 500).balance()); // a retry
    }
  }

  @Test
  void aCommandThatThrowsRunsOnceAndItsReceiptSurvivesARestart()
      throws Exception {
    Process member = cluster.start(0, ThrowsHalfway.class);
    var failed = new Receipt(1, 1, Status.FAILED, 100);
    try (var client = newClient()) {
      assertEquals(failed, client.deposit(1, 100));
      assertEquals(failed, client.deposit(1, 100));
    }
    snapshotAndStop(member);
    cluster.start(0);
    try (var client = newClient()) {
      assertEquals(failed, client.receiptAtStart());
      assertEquals(105, client.deposit(2, 5).balance());
    }
  }

  @Test
  void anUnknownSnapshotRecordStopsTheMember() throws Exception {
    assertRollbackFails(WritesANewRecord.class, "unknown template ID 999");
  }

  @Test
  void aSnapshotWithANewerSchemaStopsTheMember() throws Exception {
    assertRollbackFails(WritesANewVersion.class, "newer schema version 999");
  }

  private void assertRollbackFails(Class<?> laterRelease, String message)
      throws Exception {
    Process member = cluster.start(0, laterRelease);
    try (var client = newClient()) {
      client.deposit(1, 100);
    }
    snapshotAndStop(member);
    member = cluster.start(0, Member.class);
    while (member.isAlive()) {
      assertTrue(cluster.lastLine(0, "loaded a snapshot").isEmpty(),
          "The member started without a part of its snapshot");
      Thread.sleep(50);
    }
    String output = Files.readString(cluster.log(0));
    assertTrue(output.contains(message), output);
    assertEquals(1, member.exitValue(), "The status after a failed start");
  }

  private void snapshotAndStop(Process member) throws Exception {
    while (member.isAlive() && !cluster.requestShutdown(0)) Thread.sleep(50);
    assertEquals(0, member.waitFor(), Files.readString(cluster.log(0)));
  }

  private static void assertIdIsUsed(
      AccountClient client, long id, long amount) {
    assertThrows(
        IllegalArgumentException.class, () -> client.deposit(id, amount));
  }

  private static AccountClient newClient() {
    return new AccountClient(1, "127.0.0.1");
  }

  /** A release whose deposit changes the state, and then throws. */
  static class ThrowsHalfway extends Account {
    public static void main(String[] args) {
      Member.run(args, new AccountService(new ThrowsHalfway()));
    }

    @Override
    Receipt deposit(long clientId, long correlationId, long amount) {
      return applyOnce(clientId, correlationId, () -> {
        balance += amount;
        throw new IllegalStateException("a bug");
      });
    }
  }

  static class WritesANewRecord {
    public static void main(String[] args) {
      Member.run(args, new LaterRelease(999, 0));
    }
  }

  static class WritesANewVersion {
    public static void main(String[] args) {
      Member.run(args, new LaterRelease(ReceiptEncoder.TEMPLATE_ID, 999));
    }
  }

  /** Begins each snapshot with a record that has this ID and version. */
  static class LaterRelease extends AccountService {
    private final ExpandableArrayBuffer extra = new ExpandableArrayBuffer();
    private final int length;

    LaterRelease(int templateId, int version) {
      super(new Account());
      length = Messages.encode(new Receipt(1, 1, Status.ACCEPTED, 100), extra);
      new MessageHeaderEncoder().wrap(extra, 0)
          .templateId(templateId)
          .version(version);
    }

    @Override
    public void onTakeSnapshot(ExclusivePublication snapshot) {
      while (snapshot.offer(extra, 0, length) < 0) Thread.yield();
      super.onTakeSnapshot(snapshot);
    }
  }
}
