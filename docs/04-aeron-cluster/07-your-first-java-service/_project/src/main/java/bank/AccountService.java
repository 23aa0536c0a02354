package bank;

import static io.aeron.Publication.ADMIN_ACTION;
import static io.aeron.Publication.BACK_PRESSURED;

import bank.Account.Receipt;
import bank.Account.Request;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.ImageFragmentAssembler;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Connects the account to the cluster. Every member calls these methods on
 * one thread, in log order.
 */
class AccountService implements ClusteredService {
  private static final int MAX_ATTEMPTS = 3;

  private final Account account;
  private final MutableDirectBuffer out = new ExpandableArrayBuffer();
  private final MessageHeaderDecoder in = new MessageHeaderDecoder();
  private Cluster cluster;

  /** The highest schema version that the log has activated so far. */
  private int activeVersion;

  /** How many receipts the snapshot should have. -1 until its end is read. */
  private long expectedReceipts = -1;

  AccountService(Account account) {
    this.account = account;
  }

  @Override
  public void onSessionMessage(
      ClientSession session, long timestamp,
      DirectBuffer buffer, int offset, int length, Header header) {
    // Assumes that isValid rejects a message that any member can't decode.
    if (!isValid(session, buffer, offset, length)) return;
    // The message's header has its type, which is called a template ID.
    switch (in.wrap(buffer, offset).templateId()) {
      case DepositDecoder.TEMPLATE_ID -> {
        var deposit =
            new DepositDecoder().wrapAndApplyHeader(buffer, offset, in);
        var request = new Request(
            deposit.clientId(), deposit.token(), deposit.correlationId());
        respond(session, account.deposit(request, deposit.amount()));
      }
      case ClaimDecoder.TEMPLATE_ID -> {
        // A client process's first request, which gives it a fencing token.
        // Session IDs increase, so they can serve as tokens.
        var claim = new ClaimDecoder().wrapAndApplyHeader(buffer, offset, in);
        respond(session, account.claim(claim.clientId(), session.id()));
      }
      default -> skip("template " + in.templateId() + " has no case");
    }
  }

  private boolean isValid(
      ClientSession session, DirectBuffer buffer, int offset, int length) {
    if (session == null || !Messages.isComplete(buffer, offset, length)) {
      skip("it's malformed");
    } else if (in.wrap(buffer, offset).version() > activeVersion) {
      skip("version " + in.version() + " isn't active. See Config.LOG_VERSION");
    } else if (!isKnown(in.templateId(), in.version(), in.blockLength())) {
      skip("template " + in.templateId() + " is unknown or short. See isKnown");
    } else {
      return true;
    }
    return false;
  }

  /** Avoids BLOCK_LENGTH, which grows with the schema: old entries don't. */
  private static boolean isKnown(int templateId, int version, int fieldBytes) {
    // Assumes that each new command or field raises the schema's version.
    return switch (templateId) {
      case DepositDecoder.TEMPLATE_ID -> version >= 1 && fieldBytes >= 32;
      case ClaimDecoder.TEMPLATE_ID -> version >= 1 && fieldBytes >= 8;
      default -> false;
    };
  }

  /** The message stays in the log, so stopping would stop every restart too. */
  private static void skip(String reason) {
    System.err.println("skipped a message, because " + reason);
  }

  /**
   * The version gate. Each new leader appends its Config.LOG_VERSION to the
   * log as appVersion. No client can send this event, so it's safe to stop.
   */
  @Override
  public void onNewLeadershipTermEvent(
      long termId, long logPosition, long timestamp, long termBasePosition,
      int leaderId, int logSessionId, TimeUnit timeUnit, int appVersion) {
    activeVersion = Math.max(activeVersion, appVersion);
    if (activeVersion > supportedVersion()) {
      throw new AgentTerminationException("The log activates version "
          + activeVersion + " at position " + logPosition + ", but this "
          + "release supports only version " + supportedVersion()
          + ". Run the release that activated it, or a later one.");
    }
    System.out.println("the active version is " + activeVersion);
  }

  int supportedVersion() {
    return MessageHeaderDecoder.SCHEMA_VERSION;
  }

  /** Gives up on a client that has stopped reading, which would block all. */
  private void respond(ClientSession session, Receipt receipt) {
    if (session.isClosing()) return;
    int length = Messages.encode(receipt, out);
    cluster.idleStrategy().reset();
    for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      if (!isRetryable(session.offer(out, 0, length))) return;
      cluster.idleStrategy().idle();
    }
    session.close();
  }

  @Override
  public void onTakeSnapshot(ExclusivePublication snapshot) {
    for (Receipt receipt : account.receipts.values()) {
      write(snapshot, Messages.encode(receipt, out));
    }
    account.tokens.forEach((clientId, token) -> {
      var entry = new SnapshotTokenEncoder()
          .wrapAndApplyHeader(out, 0, new MessageHeaderEncoder())
          .clientId(clientId)
          .token(token);
      write(snapshot, entry.limit());
    });
    var end = new SnapshotEndEncoder()
        .wrapAndApplyHeader(out, 0, new MessageHeaderEncoder())
        .balance(account.balance)
        .receiptCount(account.receipts.size())
        .activeVersion(activeVersion);
    write(snapshot, end.limit());
    System.out.println("wrote a snapshot at position "
        + cluster.logPosition() + ": balance " + account.balance);
  }

  /** A snapshot can't drop anything, so this waits as long as necessary. */
  private void write(ExclusivePublication snapshot, int length) {
    cluster.idleStrategy().reset();
    long result = snapshot.offer(out, 0, length);
    while (isRetryable(result)) {
      cluster.idleStrategy().idle();
      result = snapshot.offer(out, 0, length);
    }
    if (result < 0) {
      throw new IllegalStateException(
          "Can't write the snapshot: " + Publication.errorString(result));
    }
  }

  private static boolean isRetryable(long result) {
    return result == BACK_PRESSURED || result == ADMIN_ACTION;
  }

  @Override
  public void onStart(Cluster cluster, Image snapshot) {
    this.cluster = cluster;
    if (snapshot == null) return;
    var assembler = new ImageFragmentAssembler(this::restore);
    while (!snapshot.isEndOfStream() && !snapshot.isClosed()) {
      cluster.idleStrategy().idle(snapshot.poll(assembler, 10));
    }
    if (account.receipts.size() != expectedReceipts) {
      throw new IllegalStateException("The snapshot is incomplete. To start "
          + "from an older one, run ClusterTool invalidate-latest-snapshot.");
    }
    System.out.println("loaded a snapshot: balance " + account.balance);
  }

  /** An exception here propagates from onStart, which stops the member. */
  private void restore(
      DirectBuffer buffer, int offset, int length, Header header) {
    int templateId = in.wrap(buffer, offset).templateId();
    // A decoder would skip the fields that a later version has added.
    if (in.version() > MessageHeaderDecoder.SCHEMA_VERSION) {
      throw new IllegalStateException("The snapshot has the newer schema "
          + "version " + in.version() + ". Run the release that wrote it.");
    }
    if (templateId == ReceiptDecoder.TEMPLATE_ID) {
      Receipt receipt = Messages.decodeReceipt(buffer, offset);
      account.receipts.put(receipt.clientId(), receipt);
    } else if (templateId == SnapshotTokenDecoder.TEMPLATE_ID) {
      var entry =
          new SnapshotTokenDecoder().wrapAndApplyHeader(buffer, offset, in);
      account.tokens.put(entry.clientId(), entry.token());
    } else if (templateId == SnapshotEndDecoder.TEMPLATE_ID) {
      var end = new SnapshotEndDecoder().wrapAndApplyHeader(buffer, offset, in);
      account.balance = end.balance();
      expectedReceipts = end.receiptCount();
      activeVersion = end.activeVersion();
    } else {
      throw new IllegalStateException("The snapshot has a record with the "
          + "unknown template ID " + templateId + ". Run the release that "
          + "wrote it, or add a branch to AccountService.restore.");
    }
  }

  @Override
  public void onSessionOpen(ClientSession session, long timestamp) {}

  @Override
  public void onSessionClose(
      ClientSession session, long timestamp, CloseReason reason) {}

  @Override
  public void onTimerEvent(long correlationId, long timestamp) {}

  @Override
  public void onRoleChange(Cluster.Role role) {}

  @Override
  public void onTerminate(Cluster cluster) {}
}
