package io.clusterjar.samples;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.StartFailedException;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.outbox.OutboxService;
import io.clusterjar.edge.internal.outbox.OutboxSettings;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.HostAndPort;

/**
 * The {@code edge} command: a replica in {@code DIR/copy}, and an outbox in {@code DIR/box} that clients fill with
 * {@code XADD}. Opening the outbox's port needs internal classes, so copy {@link OfflineShop} rather than this class.
 */
final class EdgeCommand {
    private static final long POLL_MS = 200;

    private EdgeCommand() {}

    /**
     * Replicates from {@code server} and serves local clients until {@code interrupted} is counted down or the JVM
     * exits.
     *
     * @param directory the data directory; its last element identifies this machine
     * @param version the version of {@code server}, or null for the default
     */
    @SuppressWarnings("try") // the outbox only has to run
    static void serve(
            Path directory,
            HostAndPort server,
            @Nullable ServerVersion version,
            PrintStream out,
            CountDownLatch interrupted) {
        String name = String.valueOf(directory.toAbsolutePath().normalize().getFileName());
        try (EmbeddedRedis box = startBox(directory, version);
                EdgeRedis copy = EdgeRedis.builder(directory.resolve("copy"))
                        .name("copy")
                        .version(box.initialMaster().version())
                        .chronicle(1_000_000, 200)
                        .replicaOf(Upstream.at(server.getHost(), server.getPort()))
                        .start();
                Monitor monitor = new Monitor(name, List.of());
                OutboxService outbox = OutboxService.onSharedNode(
                        box.initialMaster(), directory.resolve("outbox"), settings(server, name), monitor)) {
            Thread closer = new Thread(() -> stop(box, outbox, out), "clusterjar-shutdown");
            Runtime.getRuntime().addShutdownHook(closer);
            out.printf("""
                    EDGE. A local replica of %s serves reads, and a local stream queues events
                    for that server. Both keep working while the link is down, and both survive kill -9.

                    Read the replica:      redis-cli -p %d get KEY
                    Queue an event:        redis-cli -p %d xadd events '*' FIELD VALUE
                    See delivered events:  redis-cli -h %s -p %d xrange events:%s - +
                    Press Ctrl-C to stop.

                    """, server, copy.port(), box.port(), server.getHost(), server.getPort(), name);
            out.flush();
            watchLink(copy, server, out, interrupted);
            Runtime.getRuntime().removeShutdownHook(closer);
            stop(box, outbox, out);
        } catch (StartFailedException | IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static EmbeddedRedis startBox(Path directory, @Nullable ServerVersion version) {
        return (version == null
                        ? EmbeddedRedis.builder()
                        : EmbeddedRedis.builder().version(version))
                .name("box")
                .storage(ChronicleStorage.at(directory.resolve("box")).expecting(100_000, 200))
                .config("appendfsync", "always")
                .start();
    }

    private static OutboxSettings settings(HostAndPort server, String name) {
        UpstreamSettings central = new UpstreamSettings(server.getHost(), server.getPort(), null, null, null);
        return new OutboxSettings(central, "events:" + name, Long.MAX_VALUE, Long.MAX_VALUE, 0, false);
    }

    /** Prints each change of the link state. */
    private static void watchLink(EdgeRedis copy, HostAndPort server, PrintStream out, CountDownLatch interrupted)
            throws InterruptedException {
        String last = "";
        while (!interrupted.await(POLL_MS, TimeUnit.MILLISECONDS)) {
            String state = linkState(copy, last);
            if (!state.equals(last)) {
                out.printf("%tT  Link to %s is %s%n", LocalTime.now(ZoneId.systemDefault()), server, state);
                out.flush();
                last = state;
            }
        }
    }

    private static String linkState(EdgeRedis copy, String last) {
        try {
            return String.valueOf(copy.client().execute("INFO", "replication")).contains("master_link_status:up")
                    ? "up. The replica is in sync."
                    : "down. Reads return the last replicated data, and events are queued.";
        } catch (ClusterjarException e) { // a client is running a long script, or the replica is shutting down
            return last;
        }
    }

    private static void stop(EmbeddedRedis box, OutboxService outbox, PrintStream out) {
        try (box) {
            outbox.close();
            long queued = box.initialMaster().execute("XLEN", "events") instanceof Long count ? count : 0;
            out.printf("%nVERDICT%n");
            out.println(
                    queued == 0
                            ? "  No events are waiting for delivery."
                            : "  Events still queued on disk: " + queued + ". They will be sent after the next start.");
            out.flush();
        }
    }
}
