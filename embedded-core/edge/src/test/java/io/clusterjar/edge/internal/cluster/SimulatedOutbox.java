package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.outbox.KeyEventDelivery;
import io.clusterjar.edge.internal.outbox.KeyQueue;
import io.clusterjar.edge.internal.outbox.MemoryLogs;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.launch.InProcessConnections;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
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
    private long centralMs;
    private int requestsInFlight;

    boolean stalls = true;
    /** The events that the nodes have reported as lost. */
    long reportedLost;

    SimulatedOutbox(SimulatedSite site) {
        this.site = site;
        site.cluster.nodes().forEach(node -> Handles.deployment(site.cluster)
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

    private void forwardUntilStopped(int machine) {
        int incarnation = site.incarnation(machine);
        KeyEventDelivery delivery = new KeyEventDelivery(
                site.servers(machine).stream().map(KeyQueue::new).toList(),
                MemoryLogs.create(site::nowMs),
                STREAM,
                this::execute,
                site::nowMs,
                warning -> site.note("machine " + machine + ": " + warning));
        while (site.isUp(machine) && incarnation == site.incarnation(machine)) {
            try {
                delivery.deliverBatch();
            } catch (IOException e) {
                assertThat(e).hasMessageMatching("(?s)lost .*|.* cannot confirm .*");
            }
            site.run(site.random.nextInt(1500));
        }
    }

    private Reply execute(List<byte[]> command) throws IOException {
        requestsInFlight++;
        site.run(site.random.nextInt(site.random.nextInt(60) == 0 && stalls ? 150_000 : 200));
        requestsInFlight--;
        if (site.random.nextInt(10) == 0) {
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
        for (ClusterNode master : site.cluster.masters()) {
            if (!((List<?>) master.execute("KEYS", "clusterjar:outbox:*")).isEmpty()) {
                return master.name() + " has undelivered events";
            }
        }
        return requestsInFlight > 0 ? "a request to the central server is in flight" : "";
    }

    @Override
    public void close() {
        CompletableFuture.runAsync(central::close, owner).join();
        owner.shutdown();
    }
}
