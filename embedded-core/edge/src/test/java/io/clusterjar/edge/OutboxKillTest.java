package io.clusterjar.edge;

import static io.clusterjar.edge.OutboxFixture.STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.RealRedis;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/**
 * A child JVM sends numbered events to a real Redis, while the test kills one or the other with SIGKILL. {@code
 * -Dclusterjar.test.outbox.long=true} selects 100,000 events and 100 kills.
 */
@Tag("slow")
class OutboxKillTest {
    private static final boolean LONG = Boolean.getBoolean("clusterjar.test.outbox.long");
    private static final int EVENTS = LONG ? 100_000 : 3000;
    private static final int KILLS = LONG ? 100 : 6;

    @TempDir
    Path directory;

    /** The numbers for which {@code add} has returned. */
    private final List<Integer> acknowledged = new ArrayList<>();
    /** The numbers that were being added during a kill. Each may arrive or not. */
    private final List<Integer> uncertain = new ArrayList<>();

    private int next;

    /** Adds events from a number on, and prints each number when {@code add} has returned. */
    static final class Shop {
        private Shop() {}

        public static void main(String[] args) throws InterruptedException {
            Upstream central = Upstream.at("127.0.0.1", Integer.parseInt(args[1]));
            int first = Integer.parseInt(args[2]);
            try (EdgeRedis edge =
                    EdgeRedis.builder(Path.of(args[0])).outbox(central, STREAM).start()) {
                for (int n = first; n < first + Integer.parseInt(args[3]); n++) {
                    edge.outbox().add(Map.of("n", Integer.toString(n)));
                    System.out.println(n);
                }
                boolean delivered = edge.outbox().awaitDelivery(Duration.ofMinutes(1));
                System.out.println(
                        "delivered=" + delivered + " lost=" + edge.outbox().lost());
            }
        }
    }

    @Test
    @Timeout(600)
    void shouldDeliverEachEventOnceAndInOrderWhenEitherSideIsKilled() throws IOException {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        List<Integer> moments =
                random.ints(1, EVENTS).distinct().limit(KILLS).sorted().boxed().toList();
        List<String> output = new ArrayList<>();
        try (RealRedis redis = RealRedis.start("--appendonly", "yes", "--appendfsync", "always")) {
            Process shop = start(redis);
            try {
                for (int kill = 0; kill < KILLS; kill++) {
                    read(shop.inputReader(), moments.get(kill), output);
                    if (kill % 2 == 0) {
                        redis.crash();
                        redis.restart();
                    } else {
                        shop.toHandle().destroyForcibly(); // keeps the output readable
                        shop.onExit().join();
                        read(shop.inputReader(), Integer.MAX_VALUE, output);
                        uncertain.add(next++);
                        shop = start(redis);
                    }
                }
                read(shop.inputReader(), Integer.MAX_VALUE, output);
            } finally {
                shop.destroyForcibly().onExit().join();
            }
            assertThat(output)
                    .as("seed %d", seed)
                    .contains("delivered=true lost=0")
                    .noneMatch(line -> line.contains("has lost"));
            List<Integer> received = received(redis);
            assertThat(received).as("seed %d", seed).isSorted().doesNotHaveDuplicates();
            received.removeAll(uncertain);
            assertThat(received).as("seed %d", seed).hasSize(EVENTS).isEqualTo(acknowledged);
        }
    }

    private Process start(RealRedis redis) throws IOException {
        return OtherJvm.start(
                System.getProperty("java.home"),
                List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                Shop.class,
                directory.toString(),
                Integer.toString(redis.port()),
                Integer.toString(next),
                Integer.toString(EVENTS - acknowledged.size()));
    }

    /** Reads until {@code count} events are acknowledged in total, or the output ends. */
    private void read(BufferedReader lines, int count, List<String> otherLines) throws IOException {
        String line;
        while (acknowledged.size() < count && (line = lines.readLine()) != null) {
            if (line.equals(Integer.toString(next))) {
                acknowledged.add(next++);
            } else {
                otherLines.add(line);
            }
        }
    }

    private static List<Integer> received(RealRedis redis) {
        List<Integer> numbers = new ArrayList<>();
        try (Jedis jedis = new Jedis("127.0.0.1", redis.port(), 60_000)) {
            jedis.xrange(STREAM, "-", "+")
                    .forEach(entry ->
                            numbers.add(Integer.valueOf(entry.getFields().get("n"))));
        }
        return numbers;
    }
}
