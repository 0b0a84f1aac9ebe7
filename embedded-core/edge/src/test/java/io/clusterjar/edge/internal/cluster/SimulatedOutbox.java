package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisErrorException;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.outbox.KeyEventDelivery;
import io.clusterjar.edge.internal.outbox.KeyQueue;
import io.clusterjar.edge.internal.outbox.MemoryLogs;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.launch.InProcessConnections;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** The delivery of events on every machine of a simulated site, over a link that loses requests and replies, or stalls. */
final class SimulatedOutbox implements AutoCloseable {
    private static final String STREAM = "events";

    private final SimulatedSite site;
    /** The central server is a simulation of its own, so the site's threads cannot call it. */
    private final ExecutorService owner = Executors.newSingleThreadExecutor();

    private final EmbeddedRedis central =
            onCentral(() -> EmbeddedRedis.builder().config("hz", "1").startStepped(1));
    private final InProcessConnections connection =
            InProcessConnections.administrative(Handles.deployment(central).launcher());
    private final Map<Integer, Disk> disks = new HashMap<>();
    private long centralMs;
    private int batchesInFlight;

    final List<String> warnings = new ArrayList<>();
    boolean stalls = true;
    boolean offline;
    /** The events that the nodes have reported as lost. */
    long reportedLost;

    SimulatedOutbox(SimulatedSite site) {
        this.site = site;
        site.cluster
                .nodes()
                .forEach(node -> Handles.deployment(site.cluster)
                        .launcher()
                        .lifecycle()
                        .lostEventsOf(node.name())
                        .setListener((count, cause) -> reportedLost += count));
    }

    void startForwarder(int machine) {
        site.startThread("forwarder-" + machine, () -> {
            while (true) {
                forwardUntilStopped(machine);
                site.run(500);
            }
        });
    }

    void loseDisk(int machine) {
        disks.remove(machine);
    }

    void emptyCentralServer() {
        call(NodeAccess.utf8(List.of("FLUSHALL")));
    }

    private void forwardUntilStopped(int machine) {
        int incarnation = site.incarnation(machine);
        KeyEventDelivery delivery = new KeyEventDelivery(
                site.servers(machine).stream().map(KeyQueue::new).toList(),
                MemoryLogs.on(disks.computeIfAbsent(machine, _ -> MemoryLogs.newDisk()), site::nowMs),
                STREAM,
                this::execute,
                site::nowMs,
                warnings::add);
        while (site.isUp(machine) && incarnation == site.incarnation(machine)) {
            try {
                delivery.deliverBatch();
            } catch (IOException e) {
                assertThat(e).hasMessageMatching("(?s)lost .*|.* cannot confirm .*|.* only another machine .*");
            }
            site.run(site.random.nextInt(1500));
        }
    }

    private Reply execute(List<byte[]> command) throws IOException {
        int batches = command.stream().anyMatch(word -> Bytes.text(word).equals("value")) ? 1 : 0;
        batchesInFlight += batches;
        site.run(site.random.nextInt(site.random.nextInt(60) == 0 && stalls ? 150_000 : 200));
        batchesInFlight -= batches;
        if (offline || site.random.nextInt(10) == 0) {
            throw new IOException("lost request");
        }
        Reply reply = call(command.toArray(byte[][]::new));
        assertThat(reply.isError()).as(reply::text).isFalse();
        site.run(site.random.nextInt(200));
        if (site.random.nextInt(10) == 0) {
            throw new IOException("lost reply");
        }
        return reply;
    }

    private Reply call(byte[]... command) {
        Duration elapsed = Duration.ofMillis(site.nowMs() - centralMs);
        centralMs = site.nowMs();
        return onCentral(() -> {
            central.clock().advance(elapsed);
            return new Reply(connection.call(
                    Handles.server(central.initialMaster()).managedNode(), Duration.ofMinutes(1), command));
        });
    }

    private <T> T onCentral(Supplier<T> action) {
        return CompletableFuture.supplyAsync(action, owner).join();
    }

    /** Returns the value of each delivered event. */
    List<String> delivered() {
        return call(NodeAccess.utf8(List.of("XRANGE", STREAM, "-", "+"))).elements().stream()
                .map(entry -> entry.at(1).at(1).text())
                .toList();
    }

    /** Returns what is still undelivered, or an empty string. */
    String findBacklog() {
        String undelivered = findUndelivered();
        return undelivered.isEmpty() && batchesInFlight > 0
                ? "a request to the central server is in flight"
                : undelivered;
    }

    String findUndelivered() {
        for (ClusterNode master : site.cluster.masters()) {
            try {
                if (!((List<?>) master.execute("KEYS", "clusterjar:outbox:*")).isEmpty()) {
                    return master.name() + " has undelivered events";
                }
            } catch (RedisErrorException e) {
                return master.name() + " does not serve yet: " + e.getMessage();
            }
        }
        return "";
    }

    @Override
    public void close() {
        CompletableFuture.runAsync(central::close, owner).join();
        owner.shutdown();
    }
}
