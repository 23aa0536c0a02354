package bank;

import bank.Account.Receipt;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;

/**
 * Takes three members through a crash, two snapshots and two restarts. Exits
 * with 1 if a command is lost or applied twice, or if the members diverge.
 */
public final class Demo {
  /** A crashed member's files look as if they're in use for 10 seconds. */
  private static final double RESTART_DELAY_SECONDS = 11;

  private static final double TIMEOUT_SECONDS = 90;
  private static final long START = System.nanoTime();

  private final LocalCluster cluster;
  private final AccountClient client;
  private long expectedBalance;
  private Status expectedStatus;

  /** Sends the latest command again, with the same correlation ID. */
  private Callable<Receipt> lastCommand;

  private Demo(LocalCluster cluster, AccountClient client) {
    this.cluster = cluster;
    this.client = client;
  }

  public static void main(String[] args) throws Exception {
    try {
      var cluster = new LocalCluster(Path.of("target", "demo"));
      try (var client = new AccountClient(1, "127.0.0.1")) {
        new Demo(cluster, client).run();
      }
    } catch (IllegalStateException | TimeoutException error) {
      System.err.println("The demo failed. " + error.getMessage());
      System.exit(1);
    }
  }

  /** The demo calls this before the crash, after it, and at the end. */
  private void sendCommands() throws Exception {
    for (int count = 0; count < 100; count++) {
      // Outside the lambda, which a retry reruns.
      long id = client.nextCorrelationId();
      send(() -> client.deposit(id, 10), 10);
    }
    say("deposited 10 cents 100 times: balance " + expectedBalance);
  }

  private void run() throws Exception {
    for (int id = 0; id < Config.MEMBER_COUNT; id++) cluster.start(id);
    await("a leader", client::hasSession);
    say("started three members, and member " + client.leader() + " leads");
    sendCommands();

    int killed = client.leader();
    cluster.kill(killed);
    double killedAt = seconds();
    say("killed member " + killed);
    retryLastCommand();
    sendCommands();

    String position = takeSnapshot();
    await("the restart", () -> seconds() > killedAt + RESTART_DELAY_SECONDS);
    cluster.start(killed);
    // It reaches the request for that snapshot by replaying the log.
    for (int id = 0; id < Config.MEMBER_COUNT; id++) checkBalance(id, position);
    say("restarted member " + killed + ", which replayed the log");

    int follower = 0;
    while (follower == killed || follower == client.leader()) follower++;
    cluster.stop(follower);
    cluster.start(follower);
    String loaded = checkBalance(follower, "loaded a snapshot");
    say("restarted member " + follower + ", which " + loaded);
    // That member can recognize this retry only from its snapshot.
    retryLastCommand();
    sendCommands();

    position = takeSnapshot();
    for (int id = 0; id < Config.MEMBER_COUNT; id++) checkBalance(id, position);
    say("all three members have the balance " + expectedBalance);
  }

  /**
   * Sends a command, and checks its receipt.
   *
   * @param change what it should add to the balance: 0 if it's to be rejected
   */
  private void send(Callable<Receipt> command, long change) throws Exception {
    lastCommand = command;
    expectedBalance += change;
    expectedStatus = change == 0 ? Status.REJECTED : Status.ACCEPTED;
    check(command.call());
  }

  private void check(Receipt receipt) {
    if (receipt.status() != expectedStatus
        || receipt.balance() != expectedBalance) {
      throw new IllegalStateException("Expected " + expectedStatus + " and the "
          + "balance " + expectedBalance + ", but the response is " + receipt);
    }
  }

  /** What a client does if a response is lost. */
  private void retryLastCommand() throws Exception {
    check(lastCommand.call());
    say("retried the last command, and member " + client.leader()
        + " responded: balance " + expectedBalance);
  }

  /** Returns how the line begins that each member prints for this snapshot. */
  private String takeSnapshot() throws Exception {
    await("a snapshot", () -> cluster.requestSnapshot(client.leader()));
    String line = checkBalance(client.leader(), "wrote a snapshot");
    say("member " + client.leader() + " " + line);
    return line.substring(0, line.indexOf(':') + 1);
  }

  /** Waits for a line of a member's output, and checks the balance in it. */
  private String checkBalance(int id, String prefix) throws Exception {
    await("\"" + prefix + "\" in " + cluster.log(id),
        () -> cluster.lastLine(id, prefix).isPresent());
    String line = cluster.lastLine(id, prefix).orElseThrow();
    if (!line.endsWith(": balance " + expectedBalance)) {
      throw new IllegalStateException("The balance should be "
          + expectedBalance + ", but member " + id + " " + line);
    }
    return line;
  }

  private void await(String what, Callable<Boolean> isDone) throws Exception {
    double deadline = seconds() + TIMEOUT_SECONDS;
    while (!isDone.call()) {
      if (seconds() > deadline) {
        throw new TimeoutException("Gave up waiting for " + what + ".");
      }
      cluster.requireRunning();
      client.poll();
      Thread.sleep(50);
    }
  }

  private static double seconds() {
    return (System.nanoTime() - START) / 1e9;
  }

  private static void say(String text) {
    System.out.printf("%4.1f s  %s%n", seconds(), text);
  }
}
