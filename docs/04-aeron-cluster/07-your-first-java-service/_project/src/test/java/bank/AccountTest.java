package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;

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
    assertNull(account.deposit(7, 1, 100));
    assertEquals(150, account.balance);
  }

  @Test
  void rejectsANegativeAmount() {
    assertEquals(Status.REJECTED, account.deposit(7, 1, -5).status());
    assertEquals(0, account.balance);
  }
}
