import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.archive.Archive;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.logbuffer.Header;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A member of the cluster. Its service passes each command to a replica process, where the state machine runs,
 * and sends the outcome to the client. All settings are system properties: see aeron.ts.
 */
public final class Member implements ClusteredService {
    public static void main(String[] args) {
        try (ClusteredMediaDriver cluster = ClusteredMediaDriver.launch(
                        new MediaDriver.Context(),
                        new Archive.Context(),
                        new ConsensusModule.Context().errorHandler(Throwable::printStackTrace));
                ClusteredServiceContainer service = ClusteredServiceContainer.launch(
                        new ClusteredServiceContainer.Context().clusteredService(new Member()))) {
            new ShutdownSignalBarrier().await();
        }
    }

    private Cluster cluster;
    private Socket replica;
    private BufferedReader outcomes;

    @Override
    public void onStart(Cluster cluster, Image snapshot) {
        this.cluster = cluster;
    }

    @Override
    public void onSessionMessage(
            ClientSession session, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {
        String entry = buffer.getStringWithoutLengthUtf8(offset, length);
        UnsafeBuffer outcome = new UnsafeBuffer(apply(header.position(), entry).getBytes(StandardCharsets.UTF_8));
        // If the response is dropped, the client retries the command.
        for (int attempt = 0; attempt < 3 && session.offer(outcome, 0, outcome.capacity()) < 0; attempt++) {
            cluster.idleStrategy().idle();
        }
    }

    private String apply(long position, String entry) {
        try {
            if (replica == null) {
                replica = new Socket("127.0.0.1", Integer.getInteger("lab.replica"));
                replica.setTcpNoDelay(true);
                outcomes = new BufferedReader(new InputStreamReader(replica.getInputStream(), StandardCharsets.UTF_8));
            }
            replica.getOutputStream().write((position + " " + entry + "\n").getBytes(StandardCharsets.UTF_8));
            String outcome = outcomes.readLine();
            if (outcome == null) throw new IOException("The replica has ended.");
            return outcome;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void onSessionOpen(ClientSession session, long timestamp) {}

    @Override
    public void onSessionClose(ClientSession session, long timestamp, CloseReason reason) {}

    @Override
    public void onTimerEvent(long correlationId, long timestamp) {}

    @Override
    public void onTakeSnapshot(ExclusivePublication snapshot) {}

    @Override
    public void onRoleChange(Cluster.Role role) {}

    @Override
    public void onTerminate(Cluster cluster) {}
}
