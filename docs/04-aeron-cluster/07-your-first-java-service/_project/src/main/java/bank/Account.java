package bank;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The business logic and its replicated state. It doesn't use Aeron,
 * a clock or randomness. Amounts are in cents.
 */
class Account {
  /** Identifies a command, and by its fencing token, the sending process. */
  record Request(long clientId, long token, long correlationId) {}

  /** The result of a command, with the balance right after it. */
  record Receipt(
      long clientId, long correlationId, String command,
      Status status, long balance) {}

  long balance;

  /** Each client's latest receipt. Sorted, so that snapshots are identical. */
  final Map<Long, Receipt> receipts = new TreeMap<>();

  /** By client ID, the fencing token of the one process that can use it. */
  final Map<Long, Long> tokens = new TreeMap<>();

  Receipt deposit(Request request, long amount) {
    // Assumes that this text has the command's name and every parameter.
    return applyOnce(request, "deposit " + amount, () -> {
      if (amount <= 0 || amount > Long.MAX_VALUE - balance) {
        return Status.REJECTED;
      }
      balance += amount;
      return Status.ACCEPTED;
    });
  }

  /**
   * Runs a command, unless it's a duplicate or its sender has been replaced.
   *
   * @param command its name and parameters, which a retry has to repeat
   * @return the original receipt for a retry, even if that's FAILED. See
   *     messages.xml for FENCED, STALE and ID_REUSED, which aren't stored.
   */
  Receipt applyOnce(Request request, String command, Supplier<Status> action) {
    if (!Objects.equals(tokens.get(request.clientId()), request.token())) {
      return receipt(request, command, Status.FENCED);
    }
    Receipt last = receipts.get(request.clientId());
    if (last != null && request.correlationId() == last.correlationId()) {
      boolean isRetry = command.equals(last.command());
      return isRetry ? last : receipt(request, command, Status.ID_REUSED);
    }
    if (last != null && request.correlationId() < last.correlationId()) {
      return receipt(request, command, Status.STALE);
    }

    Status status;
    try {
      // Assumes that the action validates first: nothing is rolled back.
      status = Objects.requireNonNull(action.get());
    } catch (RuntimeException | AssertionError bug) {
      // Without a receipt, every resend would run the command again.
      status = Status.FAILED;
      bug.printStackTrace();
    }
    var receipt = receipt(request, command, status);
    receipts.put(request.clientId(), receipt);
    return receipt;
  }

  /**
   * Gives a client ID to the process with the highest token.
   *
   * @return FENCED if that's another process, or else the latest receipt. For
   *     a new client, it has the correlation ID 0 and no status.
   */
  Receipt claim(long clientId, long token) {
    var request = new Request(clientId, token, 0);
    long highest = tokens.merge(clientId, token, Math::max);
    if (token < highest) return receipt(request, "", Status.FENCED);
    return receipts.getOrDefault(
        clientId, receipt(request, "", Status.NULL_VAL));
  }

  private Receipt receipt(Request request, String command, Status status) {
    return new Receipt(
        request.clientId(), request.correlationId(), command, status, balance);
  }
}
