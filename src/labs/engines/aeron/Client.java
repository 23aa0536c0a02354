import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.driver.MediaDriver;
import io.aeron.logbuffer.Header;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The client of the cluster. Each line of its input is a command. Each line of its output is a response, or
 * {@code leader} with the number of a new leader.
 */
public final class Client implements EgressListener {
    public static void main(String[] args) throws Exception {
        BlockingQueue<String> commands = new ArrayBlockingQueue<>(1000);
        Thread reader = new Thread(() -> read(commands));
        reader.setDaemon(true);
        reader.start();
        MediaDriver.Context media = new MediaDriver.Context().dirDeleteOnStart(true);
        try (MediaDriver driver = MediaDriver.launchEmbedded(media)) {
            while (true) {
                Client client = new Client();
                try (AeronCluster cluster = AeronCluster.connect(new AeronCluster.Context()
                        .aeronDirectoryName(driver.aeronDirectoryName())
                        .egressListener(client))) {
                    System.out.println("leader " + cluster.leaderMemberId());
                    client.send(commands, cluster);
                } catch (RuntimeException e) {
                    System.err.println(e); // There is no leader yet. Try again.
                }
            }
        }
    }

    /** Exits when standard input closes, which happens when the lab exits. */
    private static void read(BlockingQueue<String> commands) {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line; (line = in.readLine()) != null; ) commands.put(line);
        } catch (IOException | InterruptedException e) {
            System.err.println(e);
        }
        System.exit(0);
    }

    /** After a restart of all members, the session stays open but gets no responses. */
    private static final long RESPONSE_TIMEOUT_NANOS = 10_000_000_000L;

    private long lastResponseAt = System.nanoTime();
    private int unanswered;

    private void send(BlockingQueue<String> commands, AeronCluster cluster) throws InterruptedException {
        long keptAlive = System.nanoTime();
        UnsafeBuffer command = null;
        while (!cluster.isClosed()) {
            if (unanswered == 0 && command == null) lastResponseAt = System.nanoTime();
            if (System.nanoTime() - lastResponseAt > RESPONSE_TIMEOUT_NANOS) return;
            int work = cluster.pollEgress();
            if (command == null && !commands.isEmpty()) {
                command = new UnsafeBuffer(commands.take().getBytes(StandardCharsets.UTF_8));
            }
            if (command != null && cluster.offer(command, 0, command.capacity()) > 0) {
                command = null;
                unanswered++;
                work++;
            }
            if (System.nanoTime() - keptAlive > 500_000_000) {
                cluster.sendKeepAlive();
                keptAlive = System.nanoTime();
            }
            if (work == 0) Thread.sleep(0, 200_000);
        }
    }

    @Override
    public void onMessage(
            long session, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {
        lastResponseAt = System.nanoTime();
        unanswered--;
        System.out.println(buffer.getStringWithoutLengthUtf8(offset, length));
    }

    @Override
    public void onNewLeader(long session, long term, int leader, String endpoints) {
        lastResponseAt = System.nanoTime();
        System.out.println("leader " + leader);
    }
}
