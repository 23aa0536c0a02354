package bank;

import static io.aeron.Publication.ADMIN_ACTION;
import static io.aeron.Publication.BACK_PRESSURED;

import bank.Account.Receipt;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.ImageFragmentAssembler;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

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

  /** How many receipts the snapshot should have. -1 until its end is read. */
  private long expectedReceipts = -1;

  /** Why a record of the snapshot couldn't be restored, or null. */
  private RuntimeException restoreError;

  AccountService(Account account) {
    this.account = account;
  }

  @Override
  public void onSessionMessage(
      ClientSession session, long timestamp,
      DirectBuffer buffer, int offset, int length, Header header) {
    boolean isComplete = Messages.isComplete(buffer, offset, length);
    int templateId = isComplete ? in.wrap(buffer, offset).templateId() : -1;
    // 8 and 24 bytes are the first versions, which old log entries have.
    int size = isComplete ? in.blockLength() : 0;
    if (templateId == ReceiptQueryDecoder.TEMPLATE_ID && size >= 8) {
      var query =
          new ReceiptQueryDecoder().wrapAndApplyHeader(buffer, offset, in);
      respond(session, account.latestReceipt(query.clientId()));
    } else if (templateId == DepositDecoder.TEMPLATE_ID && size >= 24) {
      var deposit = new DepositDecoder().wrapAndApplyHeader(buffer, offset, in);
      respond(session, account.deposit(
          deposit.clientId(), deposit.correlationId(), deposit.amount()));
    } else {
      // It's in the log for good, so every member has to skip it.
      System.err.println("skipped a message with template ID " + templateId);
    }
  }

  /** Gives up on a client that has stopped reading, which would block all. */
  private void respond(ClientSession session, Receipt receipt) {
    if (session == null || session.isClosing()) return;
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
    var end = new SnapshotEndEncoder()
        .wrapAndApplyHeader(out, 0, new MessageHeaderEncoder())
        .balance(account.balance)
        .receiptCount(account.receipts.size());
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
    var assembler = new ImageFragmentAssembler(this::onSnapshotRecord);
    while (!snapshot.isEndOfStream() && !snapshot.isClosed()) {
      cluster.idleStrategy().idle(snapshot.poll(assembler, 10));
    }
    if (restoreError != null) throw restoreError;
    if (account.receipts.size() != expectedReceipts) {
      throw new IllegalStateException("The snapshot is incomplete. To start "
          + "from an older one, run ClusterTool invalidate-latest-snapshot.");
    }
    System.out.println("loaded a snapshot: balance " + account.balance);
  }

  private void onSnapshotRecord(
      DirectBuffer buffer, int offset, int length, Header header) {
    try {
      restore(buffer, offset);
    } catch (RuntimeException error) {
      // poll would log it and continue, without this part of the state.
      if (restoreError == null) restoreError = error;
    }
  }

  private void restore(DirectBuffer buffer, int offset) {
    int templateId = in.wrap(buffer, offset).templateId();
    // A decoder would skip the fields that a later version has added.
    if (in.version() > MessageHeaderDecoder.SCHEMA_VERSION) {
      throw new IllegalStateException("The snapshot has the newer schema "
          + "version " + in.version() + ". Run the release that wrote it.");
    }
    if (templateId == ReceiptDecoder.TEMPLATE_ID) {
      Receipt receipt = Messages.decodeReceipt(buffer, offset);
      account.receipts.put(receipt.clientId(), receipt);
    } else if (templateId == SnapshotEndDecoder.TEMPLATE_ID) {
      var end = new SnapshotEndDecoder().wrapAndApplyHeader(buffer, offset, in);
      account.balance = end.balance();
      expectedReceipts = end.receiptCount();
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
