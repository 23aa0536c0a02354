package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bank.Account.Receipt;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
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
@Timeout(600)
class ClusterIT {
  private static final int VERSION = MessageHeaderDecoder.SCHEMA_VERSION;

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
    cluster.start(0, ThisRelease.class);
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
    var failed = new Receipt(1, 1, "deposit 100", Status.FAILED, 100);
    try (var client = newClient()) {
      assertEquals(failed, client.deposit(1, 100));
      assertEquals(failed, client.deposit(1, 100));
    }
    snapshotAndStop(member);
    cluster.start(0, ThisRelease.class);
    try (var client = newClient()) {
      assertEquals(failed, client.receiptAtStart());
      assertEquals(105, client.deposit(2, 5).balance());
    }
  }

  @Test
  void aNewerProcessFencesTheOlderOneEvenAfterARestart() throws Exception {
    Process member = cluster.start(0, ThisRelease.class);
    try (var older = newClient(); var newer = newClient()) {
      assertEquals(older.deposit(1, 10), newer.receiptAtStart());
      assertEquals(20, newer.deposit(2, 10).balance());
      assertIsFenced(older, 2);
      snapshotAndStop(member);
      cluster.start(0, ThisRelease.class);
      assertEquals(30, newer.deposit(3, 10).balance());
      assertIsFenced(older, 3); // although it now has the newer session
    }
  }

  @Test
  void aNewerProcessFinishesACommandThatWasFenced() throws Exception {
    cluster.start(0, ThisRelease.class);
    try (var older = newClient(); var newer = newClient()) {
      older.deposit(older.nextCorrelationId(), 10);
      newer.deposit(newer.nextCorrelationId(), 10);
      long savedId = older.nextCorrelationId();
      assertIsFenced(older, savedId);
      assertTrue(newer.receiptAtStart().correlationId() < savedId);
      // With savedId, this would be a retry of the newer process's deposit.
      assertEquals(30, newer.deposit(newer.nextCorrelationId(), 10).balance());
    }
  }

  @Test
  void withoutASnapshotARollbackWorksUntilTheActivation() throws Exception {
    assertEquals(100, runAndDeposit(SupportsNextVersion.class));
    assertEquals(200, runAndDeposit(ThisRelease.class));
    assertEquals(300, runAndDeposit(ActivatesNextVersion.class));
    assertEquals(400, runAndDeposit(SupportsNextVersion.class));

    assertRollbackFails("activates version " + (VERSION + 1),
        "the active version is " + (VERSION + 1));
    assertEquals(500, runAndDeposit(ActivatesNextVersion.class));
  }

  @Test
  void skipsMalformedMessagesAndInactiveVersions() throws Exception {
    cluster.start(0, SupportsNextVersion.class);
    try (var client = newClient();
        var driver = MediaDriver.launch(Config.mediaDriver("raw"))) {
      client.deposit(1, 100);
      try (var raw = AeronCluster.connect(new AeronCluster.Context()
          .aeronDirectoryName(driver.aeronDirectoryName())
          .messageTimeoutNs(60_000_000_000L)
          .ingressChannel("aeron:udp")
          .ingressEndpoints(Config.INGRESS_ENDPOINTS)
          .egressChannel("aeron:udp?endpoint=127.0.0.1:0"))) {
        // If the service applied any of these, it would fence the client.
        var header = new MessageHeaderEncoder();
        int length = new ClaimEncoder()
            .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, header)
            .clientId(1)
            .limit();
        offer(raw, header, 3);
        offer(raw, header, length - 1);
        offer(raw, header.version(0), length);
        offer(raw, header.version(VERSION + 1), length);
        offer(raw, header.version(999), length);
        offer(raw, header.version(VERSION).blockLength(0), length);
        offer(raw, header.templateId(999), length);
        while (!Files.readString(cluster.log(0)).contains("template 999")) {
          cluster.requireRunning();
          Thread.sleep(50);
        }
      }
      assertEquals(200, client.deposit(2, 100).balance());
    }
  }

  @Test
  void anUnknownSnapshotRecordStopsTheMember() throws Exception {
    assertSnapshotFails(WritesANewRecord.class, "unknown template ID 999");
  }

  @Test
  void aSnapshotWithANewerSchemaStopsTheMember() throws Exception {
    assertSnapshotFails(WritesANewVersion.class, "newer schema version 999");
  }

  private void assertSnapshotFails(Class<?> laterRelease, String message)
      throws Exception {
    Process member = cluster.start(0, laterRelease);
    try (var client = newClient()) {
      client.deposit(1, 100);
    }
    snapshotAndStop(member);
    assertRollbackFails(message, "loaded a snapshot");
  }

  /** @param wrongLine what the member prints if it continues instead */
  private void assertRollbackFails(String message, String wrongLine)
      throws Exception {
    Files.writeString(cluster.log(0), "");
    Process member = cluster.start(0, ThisRelease.class);
    while (member.isAlive()) {
      assertTrue(cluster.lastLine(0, wrongLine).isEmpty(),
          "The member continued with a later release's data");
      Thread.sleep(50);
    }
    String output = Files.readString(cluster.log(0));
    assertTrue(output.contains(message), output);
    assertEquals(1, member.exitValue(), "The status after a failed start");
  }

  /** Deposits 100, stops without a snapshot, and returns the balance. */
  private long runAndDeposit(Class<?> release) throws Exception {
    Process member = cluster.start(0, release);
    long balance;
    try (var client = newClient()) {
      balance = client.deposit(client.nextCorrelationId(), 100).balance();
    }
    while (member.isAlive() && !cluster.requestAbort(0)) Thread.sleep(50);
    member.waitFor();
    return balance;
  }

  private static void offer(
      AeronCluster session, MessageHeaderEncoder message, int length)
      throws InterruptedException {
    while (session.offer(message.buffer(), 0, length) < 0) Thread.sleep(1);
  }

  private static void assertIsFenced(AccountClient client, long id) {
    var error =
        assertThrows(IllegalStateException.class, () -> client.deposit(id, 10));
    assertTrue(error.getMessage().contains("taken over client ID 1"));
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

  /** Activates its schema, which the client needs, whatever Config says. */
  static class ThisRelease {
    public static void main(String[] args) {
      Member.run(args, new AccountService(new Account()), VERSION);
    }
  }

  static class SupportsNextVersion extends AccountService {
    public static void main(String[] args) {
      Member.run(args, new SupportsNextVersion(), VERSION);
    }

    SupportsNextVersion() {
      super(new Account());
    }

    @Override
    int supportedVersion() {
      return VERSION + 1;
    }
  }

  static class ActivatesNextVersion {
    public static void main(String[] args) {
      Member.run(args, new SupportsNextVersion(), VERSION + 1);
    }
  }

  /** A release whose deposit changes the state, and then throws. */
  static class ThrowsHalfway extends Account {
    public static void main(String[] args) {
      Member.run(args, new AccountService(new ThrowsHalfway()), VERSION);
    }

    @Override
    Receipt deposit(Request request, long amount) {
      return applyOnce(request, "deposit " + amount, () -> {
        balance += amount;
        throw new IllegalStateException("a bug");
      });
    }
  }

  static class WritesANewRecord {
    public static void main(String[] args) {
      Member.run(args, new LaterRelease(999, 0), VERSION);
    }
  }

  static class WritesANewVersion {
    public static void main(String[] args) {
      var service = new LaterRelease(ReceiptEncoder.TEMPLATE_ID, 999);
      Member.run(args, service, VERSION);
    }
  }

  /** Begins each snapshot with a record that has this ID and version. */
  static class LaterRelease extends AccountService {
    private final ExpandableArrayBuffer extra = new ExpandableArrayBuffer();
    private final int length;

    LaterRelease(int templateId, int version) {
      super(new Account());
      var receipt = new Receipt(1, 1, "deposit 100", Status.ACCEPTED, 100);
      length = Messages.encode(receipt, extra);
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
