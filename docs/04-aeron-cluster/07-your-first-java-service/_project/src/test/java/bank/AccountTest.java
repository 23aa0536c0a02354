package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The business rules, without a cluster. Add tests for your commands here. */
class AccountTest {
  private final Account account = new Account();

  @Test
  void returnsTheOriginalReceiptToARetry() {
    var first = account.deposit(7, 1, 100);
    account.deposit(8, 1, 50); // another client, with the same correlation ID
    assertEquals(first, account.deposit(7, 1, 100));
    assertEquals(150, account.balance);
  }

  @Test
  void ignoresADelayedDuplicate() {
    account.deposit(7, 1, 100);
    account.deposit(7, 2, 50);
    assertEquals(Status.STALE, account.deposit(7, 1, 100).status());
    assertEquals(2, account.latestReceipt(7).correlationId());
    assertEquals(150, account.balance);
  }

  @Test
  void runsACommandThatThrowsOnlyOnce() {
    account.deposit(7, 1, 1000);
    for (int attempt = 1; attempt <= 3; attempt++) {
      var receipt = account.applyOnce(7, 2, () -> {
        account.balance -= 100;
        throw new IllegalArgumentException("unknown payee");
      });
      assertEquals(Status.FAILED, receipt.status());
    }
    assertEquals(900, account.balance); // the debit isn't rolled back
  }

  @Test
  void rejectsANegativeAmount() {
    assertEquals(Status.REJECTED, account.deposit(7, 1, -5).status());
    assertEquals(0, account.balance);
  }
}
