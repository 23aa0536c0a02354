package bank;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The business logic and all of the replicated state. It doesn't use Aeron,
 * a clock or randomness. Amounts are in cents.
 */
class Account {
  /** The result of a command, with the balance right after it. */
  record Receipt(
      long clientId, long correlationId, Status status, long balance) {}

  long balance;

  /** Each client's latest receipt. Sorted, so that snapshots are identical. */
  final Map<Long, Receipt> receipts = new TreeMap<>();

  Receipt deposit(long clientId, long correlationId, long amount) {
    return applyOnce(clientId, correlationId, () -> {
      if (amount <= 0 || amount > Long.MAX_VALUE - balance) {
        return Status.REJECTED;
      }
      balance += amount;
      return Status.ACCEPTED;
    });
  }

  /**
   * Runs a command, unless it's a duplicate. Nothing is rolled back if it
   * throws, so a command has to validate first, and then change the state.
   *
   * @return the original receipt for a retry, even if that's FAILED, and STALE
   *     for a command that's older than the client's latest
   */
  Receipt applyOnce(
      long clientId, long correlationId, Supplier<Status> command) {
    Receipt last = receipts.get(clientId);
    if (last != null && correlationId == last.correlationId()) return last;
    if (last != null && correlationId < last.correlationId()) {
      return new Receipt(clientId, correlationId, Status.STALE, balance);
    }

    Status status;
    try {
      status = Objects.requireNonNull(command.get());
    } catch (RuntimeException | AssertionError bug) {
      // Without a receipt, every resend would run the command again.
      status = Status.FAILED;
      bug.printStackTrace();
    }
    var receipt = new Receipt(clientId, correlationId, status, balance);
    receipts.put(clientId, receipt);
    return receipt;
  }

  /** For a new client, this has the correlation ID 0 and no status. */
  Receipt latestReceipt(long clientId) {
    return receipts.getOrDefault(
        clientId, new Receipt(clientId, 0, Status.NULL_VAL, balance));
  }
}
