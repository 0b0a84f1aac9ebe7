package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Starts machines with an outbox, collects their outbox events, and reads the central stream. */
final class OutboxFixture {
    static final String STREAM = "events:shop";
    static final Duration PATIENCE = Duration.ofSeconds(60);
    /** A loopback port without a server. */
    static final Upstream OFFLINE = Upstream.at("127.0.0.1", 1);

    final List<String> log = new CopyOnWriteArrayList<>();

    static Upstream upstream(ClusterNode node) {
        return Upstream.at("127.0.0.1", node.port());
    }

    EdgeRedisBuilder machine(Path directory, Upstream central) {
        return EdgeRedis.builder(directory).outbox(central, STREAM).listener(event -> {
            if (event.type() == EdgeEvent.Type.OUTBOX) {
                log.add(event.message());
            }
        });
    }

    /** Queues events without a central server, so that the next start sends them in full batches. */
    void queueOffline(Path directory, int from, int to) {
        try (EdgeRedis edge = machine(directory, OFFLINE).start()) {
            add(edge, from, to);
        }
        log.clear();
    }

    void awaitLog(RedisDeployment any, String text) {
        any.await().until("the outbox logs " + text, () -> log.stream().anyMatch(line -> line.contains(text)));
    }

    static void add(EdgeRedis edge, int from, int to) {
        IntStream.range(from, to).forEach(n -> edge.outbox().add(Map.of("n", Integer.toString(n))));
    }

    static void drain(EdgeRedis edge) throws InterruptedException {
        assertThat(edge.outbox().awaitDelivery(PATIENCE))
                .as("delivered; %s", edge.health().reasons())
                .isTrue();
    }

    static void deliver(EdgeRedis edge, int from, int to) throws InterruptedException {
        add(edge, from, to);
        drain(edge);
    }

    static List<Integer> received(ClusterNode master) {
        return ((List<?>) master.execute("XRANGE", STREAM, "-", "+"))
                .stream()
                        .map(entry -> Integer.valueOf((String) ((List<?>) ((List<?>) entry).get(1)).get(1)))
                        .toList();
    }

    static List<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }
}
