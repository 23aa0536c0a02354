package bank;

import bank.Account.Receipt;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.IdleStrategy;

/**
 * Sends one command at a time. Use it from one thread, and keep calling
 * {@link #poll} between commands.
 */
final class AccountClient implements EgressListener, AutoCloseable {
  private static final long KEEP_ALIVE_MS = 1_000;
  private static final long RECONNECT_MS = 1_000;
  private static final long RESEND_MS = 2_000;
  private static final long GIVE_UP_MS = 60_000;

  private final MutableDirectBuffer request = new ExpandableArrayBuffer();
  private final IdleStrategy idle = Config.idleStrategy();
  private final long clientId;
  private final String host;
  private final MediaDriver driver;
  private AeronCluster cluster;
  private Receipt latest;
  private Receipt receiptAtStart;
  private long token;
  private long lastId;
  private byte[] lastCommand;
  private long sendAt;
  private long keepAliveAt = now();
  private long connectAt = now();

  /**
   * @param clientId the first request takes it over from any older process
   * @param host this machine's address, to which members send responses
   */
  AccountClient(long clientId, String host) {
    this.clientId = clientId;
    this.host = host;
    // An older process with this client ID can be on the same machine.
    String name = "client-" + UUID.randomUUID();
    driver = MediaDriver.launch(Config.mediaDriver(name));
  }

  /**
   * Claims the client ID, and returns the latest receipt of the processes that
   * had it before, or one with the correlation ID 0. If the previous process
   * saved a command and got no result, and no other process came in between,
   * compare it with this receipt. With the same correlation ID and parameters,
   * the receipt is its result. If the receipt has a lower ID, the command
   * wasn't applied and never will be, so send it as a new one, with {@link
   * #nextCorrelationId}. This process might have used the saved ID since.
   *
   * @throws IllegalStateException if a newer process has the client ID
   * @throws TimeoutException if there's no response for a minute
   */
  Receipt receiptAtStart() throws TimeoutException {
    if (receiptAtStart == null) {
      var claim = new ClaimEncoder()
          .wrapAndApplyHeader(
              new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
          .clientId(clientId);
      // Nothing else has been sent yet, so any receipt is the response.
      receiptAtStart = call(claim.buffer(), claim.limit(), receipt -> true);
      // Kept after a reconnect: claiming again would fence a newer process.
      token = cluster.clusterSessionId();
    }
    return receiptAtStart;
  }

  /** The ID for a new command. It changes once you've sent that command. */
  long nextCorrelationId() throws TimeoutException {
    // Assumes that the previous command has a result. After a timeout, retry
    // it with its own ID: under a new one, it could be applied twice.
    return Math.max(lastId, receiptAtStart().correlationId()) + 1;
  }

  private long token() throws TimeoutException {
    receiptAtStart();
    return token;
  }

  /**
   * Retries until there's a receipt.
   *
   * @param correlationId from {@link #nextCorrelationId}
   * @param amount in cents
   * @throws IllegalArgumentException if the ID has been used, unless this is
   *     a retry of this object's latest command
   * @throws IllegalStateException if a newer process has the client ID. An
   *     earlier attempt might have been applied: see {@link #receiptAtStart}.
   * @throws TimeoutException if the outcome is still unknown after a minute.
   *     Call again with the same arguments.
   */
  Receipt deposit(long correlationId, long amount) throws TimeoutException {
    var deposit = new DepositEncoder()
        .wrapAndApplyHeader(request, 0, new MessageHeaderEncoder())
        .clientId(clientId)
        .correlationId(correlationId)
        .amount(amount)
        .token(token());
    return send(correlationId, deposit.limit());
  }

  private Receipt send(long correlationId, int length)
      throws TimeoutException {
    var command = new byte[length];
    request.getBytes(0, command);
    long usedId = nextCorrelationId() - 1;
    // With equal parameters, the service would take a new command for a retry.
    if (correlationId <= usedId && !Arrays.equals(command, lastCommand)) {
      throw new IllegalArgumentException("Client " + clientId + " needs a "
          + "correlation ID above " + usedId + " for a new command, but got "
          + correlationId + ". Use nextCorrelationId().");
    }
    lastId = correlationId;
    lastCommand = command;
    return call(
        request, length, receipt -> receipt.correlationId() == correlationId);
  }

  private Receipt call(
      DirectBuffer message, int length, Predicate<Receipt> isResponse)
      throws TimeoutException {
    long deadline = now() + GIVE_UP_MS;
    latest = null;
    sendAt = now();
    while (latest == null || !isResponse.test(latest)) {
      // Assumes that the service deduplicates, because this resends.
      if (now() > deadline) {
        throw new TimeoutException("No response for a minute, so the outcome "
            + "is unknown. Check the members' output, and retry.");
      }
      // A positive result means "in the send buffer", not "committed".
      boolean isDue = hasSession() && now() >= sendAt;
      if (isDue && cluster.offer(message, 0, length) > 0) {
        sendAt = now() + RESEND_MS;
      }
      idle.idle(poll());
    }
    if (latest.status() == Status.FENCED) {
      throw new IllegalStateException("Another process has taken over client "
          + "ID " + clientId + ", and its receiptAtStart() shows the last "
          + "command that was applied. Stop this process.");
    }
    return latest;
  }

  /**
   * Receives responses, keeps the session open and replaces a closed one.
   *
   * @return 0 if there was nothing to do
   */
  int poll() {
    // Assumes that one thread calls this, well within each session timeout.
    if (!hasSession() && now() >= connectAt) connect();
    if (!hasSession()) return 0;
    if (now() >= keepAliveAt && cluster.sendKeepAlive()) {
      keepAliveAt = now() + KEEP_ALIVE_MS;
    }
    return cluster.pollEgress();
  }

  private void connect() {
    try {
      cluster = AeronCluster.connect(new AeronCluster.Context()
          .aeronDirectoryName(driver.aeronDirectoryName())
          .ingressChannel("aeron:udp")
          .ingressEndpoints(Config.INGRESS_ENDPOINTS)
          .egressChannel("aeron:udp?endpoint=" + host + ":0")
          .egressListener(this)
          .idleStrategy(idle));
    } catch (AeronException error) {
      // There's no leader yet, or the cluster has reached its session limit.
      String reason = error.getMessage().split("[:\n]")[0];
      System.err.println("no session yet: " + reason.replace("ERROR - ", ""));
      connectAt = now() + RECONNECT_MS;
    }
  }

  @Override
  public void onMessage(
      long sessionId, long timestamp,
      DirectBuffer buffer, int offset, int length, Header header) {
    latest = Messages.decodeReceipt(buffer, offset);
  }

  @Override
  public void onNewLeader(
      long sessionId, long termId, int leaderId, String endpoints) {
    sendAt = now(); // Aeron switches to the new leader, but resends nothing
  }

  /** The ID of the member that this client last knew as the leader. */
  int leader() {
    return cluster.leaderMemberId();
  }

  boolean hasSession() {
    return cluster != null && !cluster.isClosed();
  }

  private static long now() {
    return System.nanoTime() / 1_000_000;
  }

  @Override
  public void close() {
    CloseHelper.closeAll(cluster, driver);
  }
}
