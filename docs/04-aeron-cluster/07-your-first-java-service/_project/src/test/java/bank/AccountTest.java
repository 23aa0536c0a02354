package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bank.Account.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The business rules, without a cluster. Add tests for your commands here. */
class AccountTest {
  private static final long TOKEN = 1;

  private final Account account = new Account();

  @BeforeEach
  void claimClientIds() {
    account.claim(7, TOKEN);
    account.claim(8, TOKEN);
  }

  private static Request request(long clientId, long correlationId) {
    return new Request(clientId, TOKEN, correlationId);
  }

  @Test
  void returnsTheOriginalReceiptToARetry() {
    var first = account.deposit(request(7, 1), 100);
    account.deposit(request(8, 1), 50); // another client, with the same correlation ID
    assertEquals(first, account.deposit(request(7, 1), 100));
    assertEquals(150, account.balance);
  }

  @Test
  void rejectsAReusedIdWithOtherParameters() {
    var first = account.deposit(request(7, 1), 10);
    assertEquals(Status.ID_REUSED, account.deposit(request(7, 1), 50).status());
    assertEquals(first, account.deposit(request(7, 1), 10));
    assertEquals(10, account.balance);
  }

  @Test
  void fencesTheOlderProcessEvenIfItsClaimArrivesAgain() {
    account.claim(7, TOKEN + 1);
    assertEquals(Status.FENCED, account.claim(7, TOKEN).status());
    account.deposit(new Request(7, TOKEN + 1, 1), 100);
    // Only the token distinguishes the first of these from a retry.
    assertEquals(Status.FENCED, account.deposit(request(7, 1), 100).status());
    assertEquals(Status.FENCED, account.deposit(request(7, 2), 100).status());
    assertEquals(100, account.balance);
  }

  @Test
  void fencesAClientThatHasNotClaimedItsId() {
    // SBE's value for an absent int64 is no token either.
    var request = new Request(9, Long.MIN_VALUE, 1);
    assertEquals(Status.FENCED, account.deposit(request, 100).status());
    assertEquals(0, account.balance);
  }

  @Test
  void ignoresADelayedDuplicate() {
    account.deposit(request(7, 1), 100);
    account.deposit(request(7, 2), 50);
    assertEquals(Status.STALE, account.deposit(request(7, 1), 100).status());
    assertEquals(2, account.receipts.get(7L).correlationId());
    assertEquals(150, account.balance);
  }

  @Test
  void runsACommandThatThrowsOnlyOnce() {
    account.deposit(request(7, 1), 1000);
    for (int attempt = 1; attempt <= 3; attempt++) {
      var receipt = account.applyOnce(request(7, 2), "transfer 100", () -> {
        account.balance -= 100;
        throw new IllegalArgumentException("unknown payee");
      });
      assertEquals(Status.FAILED, receipt.status());
    }
    assertEquals(900, account.balance); // the debit isn't rolled back
  }

  @Test
  void rejectsANegativeAmount() {
    assertEquals(Status.REJECTED, account.deposit(request(7, 1), -5).status());
    assertEquals(0, account.balance);
  }
}
