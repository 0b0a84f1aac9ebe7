package io.clusterjar.samples;

import io.clusterjar.DeploymentClosedException;
import io.clusterjar.ServerVersion;
import io.clusterjar.StartFailedException;
import io.clusterjar.cli.support.UsageException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.HostAndPort;

/** The {@code edge} command: runs an {@link EdgeStore} and reports the state of its replication link. */
final class EdgeCommand {
    private static final long POLL_MS = 200;

    private EdgeCommand() {}

    /**
     * Replicates from {@code server} and serves local clients until {@code interrupted} is counted down or the JVM
     * exits.
     *
     * @param directory the data directory; its last element identifies this store
     * @param version the version of {@code server}, or null for the default
     */
    static void serve(
            Path directory,
            HostAndPort server,
            @Nullable ServerVersion version,
            PrintStream out,
            CountDownLatch interrupted) {
        String name = String.valueOf(directory.toAbsolutePath().normalize().getFileName());
        try (EdgeStore store = start(directory, name, server, version)) {
            Thread closer = new Thread(() -> stop(store, out), "clusterjar-shutdown");
            Runtime.getRuntime().addShutdownHook(closer);
            out.printf(
                    """
                    EDGE. A local replica of %s serves reads, and a local stream queues events
                    for that server. Both keep working while the link is down, and both survive kill -9.

                    Read the replica:      redis-cli -p %d get KEY
                    Queue an event:        redis-cli -p %d xadd %s '*' FIELD VALUE
                    See delivered events:  redis-cli -h %s -p %d xrange %s:%s - +
                    Press Ctrl-C to stop.

                    """,
                    server,
                    store.replicaPort(),
                    store.outboxPort(),
                    EdgeStore.EVENTS,
                    server.getHost(),
                    server.getPort(),
                    EdgeStore.EVENTS,
                    name);
            out.flush();
            if (watchLink(store, server, out, interrupted)) {
                Runtime.getRuntime().removeShutdownHook(closer);
                printVerdict(store, out);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Prints each change of the link state. Returns false if the shutdown hook has closed the store. */
    private static boolean watchLink(EdgeStore store, HostAndPort server, PrintStream out, CountDownLatch interrupted)
            throws InterruptedException {
        String last = "";
        try {
            while (!interrupted.await(POLL_MS, TimeUnit.MILLISECONDS)) {
                String state = linkState(store, last);
                if (!state.equals(last)) {
                    out.printf("%tT  Link to %s is %s%n", LocalTime.now(ZoneId.systemDefault()), server, state);
                    out.flush();
                    last = state;
                }
            }
            return true;
        } catch (DeploymentClosedException e) {
            return false;
        }
    }

    private static String linkState(EdgeStore store, String last) {
        try {
            return store.isInSync()
                    ? "up. The replica is in sync."
                    : "down. Reads return the last replicated data, and events are queued.";
        } catch (DeploymentClosedException e) {
            throw e;
        } catch (RuntimeException e) { // a client is running a long script, or has shut the replica down
            return last;
        }
    }

    private static void stop(EdgeStore store, PrintStream out) {
        try (store) {
            printVerdict(store, out);
        }
    }

    private static void printVerdict(EdgeStore store, PrintStream out) {
        long queued = store.pendingEvents();
        out.printf("%nVERDICT%n");
        out.println(
                queued == 0
                        ? "  No events are waiting for delivery."
                        : "  Events still queued on disk: " + queued + ". They will be sent after the next start.");
        out.flush();
    }

    private static EdgeStore start(Path directory, String name, HostAndPort server, @Nullable ServerVersion version) {
        try {
            return new EdgeStore(directory, name, server, version);
        } catch (StartFailedException | IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }
}
