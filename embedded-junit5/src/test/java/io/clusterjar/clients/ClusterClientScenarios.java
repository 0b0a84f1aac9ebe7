package io.clusterjar.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import java.security.CodeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs one client instance over TCP through failovers, partitions and slot migrations. Subclasses supply the client
 * library.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
abstract class ClusterClientScenarios {
    /** The time for which operations are retried, in real time. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(60);

    private static final long RETRY_DELAY_NS = 5_000_000;
    private static final String MOVED_TAG = "{cart}";

    private EmbeddedCluster cluster;
    private Client client;

    /** The operations that the scenarios need from a client library. */
    interface Client extends AutoCloseable {
        void set(String key, String value);

        String get(String key);

        /** Sends a command to one node, bypassing slot routing. */
        void send(ClusterNode node, String... args);

        List<String> keysInSlot(ClusterNode node, int slot);

        @Override
        void close();
    }

    /** Creates a client with one seed node. */
    abstract Client connect(String host, int port);

    /** Returns the client's artifact ID. The build sets {@code clusterjar.test.ARTIFACT} to the expected version. */
    abstract String artifact();

    /** Returns any class from that artifact. */
    abstract Class<?> clientType();

    @BeforeEach
    void start() {
        cluster = EmbeddedCluster.builder().masters(3).replicas(1).start();
        ClusterNode first = cluster.node(0);
        client = retry("connect", ClusterClientScenarios::isTimeout, () -> connect(first.host(), first.port()));
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            if (client != null) {
                client.close();
            }
            cluster.close();
        }
    }

    @Test
    void shouldUseTheExpectedClientVersion() {
        String expected = System.getProperty("clusterjar.test." + artifact());
        if (!"required".equals(System.getenv("CLUSTERJAR_TEST_SERVERS"))) {
            Assumptions.assumeTrue(expected != null, "only Maven sets the expected version");
        }
        CodeSource source = clientType().getProtectionDomain().getCodeSource();
        assertThat(source.getLocation().getPath()).endsWith("/" + artifact() + "-" + expected + ".jar");
    }

    @Tag("slow")
    @Test
    void shouldKeepWritingWhenAMasterCrashes() {
        Map<String, String> acknowledged = write("before", 100);
        cluster.await().replicated();
        ClusterNode old = cluster.masterOf("before1");

        old.crash();
        ClusterNode promoted = cluster.await().fastForward().masterOf("before1").isNot(old);
        cluster.await().fastForward().clusterOk();

        acknowledged.putAll(write("after", 100));
        assertReads(acknowledged);
        assertThat(promoted.keyCount()).isPositive();

        old.restart();
        cluster.await().fastForward().node(old).isReplicaOf(promoted);
        acknowledged.putAll(write("last", 20));
        assertReads(acknowledged);
    }

    @Tag("slow")
    @Test
    void shouldKeepWritingWhenAMasterIsIsolatedAndRejoins() {
        Map<String, String> acknowledged = write("before", 100);
        cluster.await().replicated();
        ClusterNode old = cluster.masterOf("before1");

        try (Fault cut = cluster.network().isolate(old)) {
            ClusterNode promoted =
                    cluster.await().fastForward().masterOf("before1").isNot(old);
            cluster.await().fastForward().node(promoted).isClusterOk();
            cluster.await().fastForward().node(old).isClusterDown();
            acknowledged.putAll(write("meanwhile", 60));
            assertThat(cut.isActive()).isTrue();
        }
        cluster.await().fastForward().node(old).isReplica();
        cluster.await().fastForward().converged();

        acknowledged.putAll(write("after", 60));
        assertReads(acknowledged);
    }

    @Tag("slow")
    @Test
    void shouldLoseNoWriteDuringASlotMigration() throws Exception {
        int slot = EmbeddedCluster.slotOf(MOVED_TAG);
        String number = Integer.toString(slot);
        ClusterNode source = cluster.masterOfSlot(slot);
        ClusterNode target = cluster.masters().stream()
                .filter(node -> node != source)
                .findFirst()
                .orElseThrow();
        Map<String, String> acknowledged = new TreeMap<>();
        for (int i = 0; i < 50; i++) {
            acknowledged.put(MOVED_TAG + i, "first");
            set(MOVED_TAG + i, "first");
        }
        AtomicBoolean moved = new AtomicBoolean();
        CompletableFuture<Map<String, String>> writer = CompletableFuture.supplyAsync(() -> writeUntil(moved));

        send(target, "CLUSTER", "SETSLOT", number, "IMPORTING", source.id());
        send(source, "CLUSTER", "SETSLOT", number, "MIGRATING", target.id());
        for (List<String> keys = keysInSlot(source, slot); !keys.isEmpty(); keys = keysInSlot(source, slot)) {
            List<String> args = new ArrayList<>(
                    List.of("MIGRATE", target.host(), Integer.toString(target.port()), "", "0", "60000", "KEYS"));
            args.addAll(keys);
            send(source, args.toArray(String[]::new));
        }
        for (ClusterNode node : List.of(target, source)) {
            send(node, "CLUSTER", "SETSLOT", number, "NODE", target.id());
        }
        cluster.await().masterOfSlot(slot).is(target);
        moved.set(true);
        acknowledged.putAll(writer.get());
        cluster.await().converged();

        acknowledged.putAll(write(MOVED_TAG + "last", 10));
        assertReads(acknowledged);
        assertThat(source.execute("CLUSTER", "COUNTKEYSINSLOT", number)).isEqualTo(0L);
        assertThat(target.execute("CLUSTER", "COUNTKEYSINSLOT", number)).isEqualTo((long) acknowledged.size());
    }

    @Test
    void shouldReadAndWriteAtEveryStepOfASlotMigration() {
        ClusterNode source = cluster.masterOf(MOVED_TAG);
        ClusterNode target = cluster.masters().stream()
                .filter(node -> node != source)
                .findFirst()
                .orElseThrow();
        Map<String, String> acknowledged = write(MOVED_TAG, 10);
        try (Resharding migration = cluster.reshard(MOVED_TAG).to(target, ReshardStep.OPENED)) {
            for (ReshardStep step : ReshardStep.values()) {
                if (step != ReshardStep.OPENED) {
                    migration.advanceTo(step);
                }
                acknowledged.putAll(write(MOVED_TAG + step, 5));
                assertReads(acknowledged);
            }
        }
        acknowledged.putAll(write(MOVED_TAG + "last", 5));
        assertReads(acknowledged);
        cluster.await().converged();
        assertThat(target.keyCount()).isEqualTo(acknowledged.size());
    }

    /** Writes existing and new keys of the migrating slot in a loop, and returns the acknowledged values. */
    private Map<String, String> writeUntil(AtomicBoolean done) {
        Map<String, String> acknowledged = new TreeMap<>();
        for (int i = 0; !done.get() || i < 100; i++) {
            String key = MOVED_TAG + i % 80;
            set(key, "round " + i);
            acknowledged.put(key, "round " + i);
        }
        return acknowledged;
    }

    private Map<String, String> write(String prefix, int count) {
        Map<String, String> acknowledged = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            set(prefix + i, "value of " + prefix + i);
            acknowledged.put(prefix + i, "value of " + prefix + i);
        }
        return acknowledged;
    }

    /** Retries the write until it is acknowledged, as an application would. */
    private void set(String key, String value) {
        retry("SET " + key, any -> true, () -> {
            client.set(key, value);
            return value;
        });
    }

    /** Retries on a timeout, which is safe because these commands are idempotent. */
    private void send(ClusterNode node, String... args) {
        retry(String.join(" ", args), ClusterClientScenarios::isTimeout, () -> {
            client.send(node, args);
            return node;
        });
    }

    private List<String> keysInSlot(ClusterNode node, int slot) {
        return retry("keys of " + slot, ClusterClientScenarios::isTimeout, () -> client.keysInSlot(node, slot));
    }

    private <T> T retry(String what, Predicate<RuntimeException> isRetryable, Supplier<T> attempt) {
        long deadlineNs = System.nanoTime() + RETRY_TIMEOUT.toNanos();
        while (true) {
            try {
                return attempt.get();
            } catch (RuntimeException e) {
                if (!isRetryable.test(e) || System.nanoTime() > deadlineNs) {
                    throw new AssertionError(what + " has failed\n" + cluster.describe(), e);
                }
                LockSupport.parkNanos(RETRY_DELAY_NS);
            }
        }
    }

    /** Returns true for a timeout. The clients' timeouts are short, so they can expire on a busy machine. */
    private static boolean isTimeout(Throwable failure) {
        return failure.toString().matches("(?is).*timed? ?out.*")
                || failure.getCause() != null && isTimeout(failure.getCause())
                || Stream.of(failure.getSuppressed()).anyMatch(ClusterClientScenarios::isTimeout);
    }

    private void assertReads(Map<String, String> acknowledged) {
        Map<String, String> found = new TreeMap<>();
        acknowledged
                .keySet()
                .forEach(key ->
                        found.put(key, retry("GET " + key, ClusterClientScenarios::isTimeout, () -> client.get(key))));
        assertThat(found).isEqualTo(acknowledged);
    }
}
