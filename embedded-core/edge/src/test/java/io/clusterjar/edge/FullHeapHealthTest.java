package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisErrorException;
import io.clusterjar.testing.OtherJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.logging.LogManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Fills the heap of an edge application in a JVM of its own. */
@Tag("slow")
class FullHeapHealthTest {
    @TempDir
    Path directory;

    /** Returns false if the condition does not hold within a minute. */
    private static boolean eventually(BooleanSupplier condition) {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - endNs > 0) {
                return false;
            }
            LockSupport.parkNanos(10_000_000);
        }
        return true;
    }

    /** Fills the heap with keys, and then deletes them. */
    static final class ManyKeys {
        private ManyKeys() {}

        public static void main(String[] args) {
            LogManager.getLogManager().reset();
            try (EdgeRedis edge = EdgeRedis.builder(Path.of(args[0])).start()) {
                String value = "x".repeat(10_000);
                try {
                    for (int i = 0; ; i++) {
                        edge.client().set("key" + i, value);
                    }
                } catch (RedisErrorException refused) {
                    eventually(() -> !edge.health().isReady());
                    System.out.println(edge.health());
                }
                edge.client().execute("FLUSHALL");
                eventually(() -> edge.health().isReady()); // without a write that could show the free heap
                System.out.println(edge.health());
                edge.client().set("key", value);
                System.out.println("written");
            }
        }
    }

    /** Queues more events than the heap can copy, and then flushes. */
    static final class ManyEvents {
        private ManyEvents() {}

        public static void main(String[] args) {
            LogManager.getLogManager().reset();
            try (EdgeRedis edge = EdgeRedis.builder(Path.of(args[0]))
                    .outbox(OutboxFixture.OFFLINE, "events")
                    .start()) {
                for (int i = 0; i < 100; i++) {
                    edge.client().withEvent(Map.of("n", "x".repeat(100_000))).incr("sold");
                }
                try {
                    edge.client().execute("FLUSHALL");
                } catch (RedisErrorException refused) {
                    System.out.println(refused.code());
                }
                System.out.println("sold: " + edge.client().get("sold"));
                System.out.println("queued: " + edge.client().execute("LLEN", "clusterjar:outbox:{3560}"));
            }
        }
    }

    /** Holds the whole heap for longer than the period of each thread, and then releases it. */
    static final class Hog {
        private static final long HOLD_NS = TimeUnit.SECONDS.toNanos(2);

        private Object[] held;

        private Hog() {}

        public static void main(String[] args) throws InterruptedException {
            LogManager.getLogManager().reset();
            int centralPort = Integer.parseInt(args[1]);
            try (EdgeRedis edge = EdgeRedis.builder(Path.of(args[0]))
                    .outbox(Upstream.at("127.0.0.1", centralPort), "events")
                    .start()) {
                edge.outbox().add(Map.of("item", "tea")); // the key has the wrong type, so the forwarder keeps retrying
                eventually(() -> !edge.health().reasons().isEmpty());
                System.out.println("live: " + new Hog().exhaust(edge).isLive());

                try (Jedis central = new Jedis("127.0.0.1", centralPort, 60_000)) {
                    central.del("events");
                    edge.outbox().awaitDelivery(Duration.ofSeconds(60));
                    System.out.println("delivered: " + central.xlen("events"));
                }
                eventually(() -> edge.health().reasons().isEmpty());
                System.out.println(edge.health());
            }
        }

        /** Returns the first health that is not ready. A health check that throws ends the program. */
        private EdgeHealth exhaust(EdgeRedis edge) {
            EdgeHealth health = edge.health();
            boolean ready = health.isReady();
            long endNs = System.nanoTime() + HOLD_NS;
            for (int size = 100_000; ready || System.nanoTime() - endNs < 0; ) {
                try {
                    held = new Object[] {held, new byte[size]};
                } catch (OutOfMemoryError e) {
                    size /= 4;
                    if (size == 0 && ready) {
                        health = edge.health();
                        ready = health.isReady();
                        endNs = System.nanoTime() + HOLD_NS;
                    }
                }
            }
            held = null;
            return health;
        }
    }

    private static List<String> outputOf(List<String> options, Class<?> program, String... args)
            throws IOException, InterruptedException {
        Process process = OtherJvm.start(System.getProperty("java.home"), options, program, args);
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            return output.lines().toList();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldNotBeReadyWhileKeysFillTheHeap() throws IOException, InterruptedException {
        assertThat(outputOf(
                        List.of("-Xmx48m", "-XX:+UseG1GC", "-XX:TieredStopAtLevel=1"),
                        ManyKeys.class,
                        directory.toString()))
                .containsSubsequence(
                        "not ready: node-1: the Java heap has no room for more data. Delete keys, or raise -Xmx",
                        "ready",
                        "written");
    }

    @Test
    void shouldRefuseAFlushWhenTheHeapCannotKeepTheEvents() throws IOException, InterruptedException {
        assertThat(outputOf(
                        List.of("-Xmx48m", "-XX:+UseG1GC", "-XX:TieredStopAtLevel=1"),
                        ManyEvents.class,
                        directory.toString()))
                .containsSubsequence("OOM", "sold: 100", "queued: 100");
    }

    @Test
    @Tag("long")
    void shouldAnswerAndRecoverWhenTheApplicationExhaustsTheHeap() throws IOException, InterruptedException {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start()) {
            central.initialMaster().execute("SET", "events", "no stream");
            List<String> options = List.of("-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
            assertThat(outputOf(options, Hog.class, directory.toString(), Integer.toString(central.port())))
                    .containsSubsequence("live: true", "delivered: 1", "ready");
        }
    }
}
