package bank;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The business logic and all of the replicated state. It doesn't use Aeron,
 * a clock or randomness. Amounts are in cents.
 */
final class Account {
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
   * Runs a command, unless it's a duplicate.
   *
   * @return the original receipt for a retry, and null for a command that's
   *     older than the client's latest
   */
  private Receipt applyOnce(
      long clientId, long correlationId, Supplier<Status> command) {
    Receipt last = receipts.get(clientId);
    if (last != null && correlationId == last.correlationId()) return last;
    if (last != null && correlationId < last.correlationId()) return null;

    Status status = command.get();
    var receipt = new Receipt(clientId, correlationId, status, balance);
    receipts.put(clientId, receipt);
    return receipt;
  }
}
