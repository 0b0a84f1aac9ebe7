package io.clusterjar.samples.bench;

import com.sun.management.GarbageCollectionNotificationInfo;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * Measures the longest pauses of a node with many keys under constant writes: garbage collections, commands and
 * {@code FLUSHALL}. Uses the default collector, which reports whole milliseconds. Wall-clock times include scheduling
 * delays, so a second pass measures the CPU time of each command, including the node's work between commands.
 *
 * <p>{@code java -Xmx3g -cp samples/target/clusterjar-samples.jar io.clusterjar.samples.bench.LongestPause [keys]
 * [requests]}
 */
public final class LongestPause {
    private static final int KEYS = 5_000_000;
    private static final int REQUESTS = 20_000_000;
    private static final int WARM_UP = 200_000;

    private LongestPause() {}

    /** Prints the results. Takes two minutes. */
    public static void main(String[] args) throws Exception {
        int keys = args.length > 0 ? Integer.parseInt(args[0]) : KEYS;
        int requests = args.length > 1 ? Integer.parseInt(args[1]) : REQUESTS;
        AtomicLong longestMs = new AtomicLong();
        AtomicLong collections = new AtomicLong();
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            ((NotificationEmitter) collector)
                    .addNotificationListener(
                            (notification, handback) -> {
                                GarbageCollectionNotificationInfo info = GarbageCollectionNotificationInfo.from(
                                        (CompositeData) notification.getUserData());
                                if (!info.getGcName().contains("Concurrent")) {
                                    collections.incrementAndGet();
                                    longestMs.accumulateAndGet(info.getGcInfo().getDuration(), Math::max);
                                }
                            },
                            null,
                            null);
        }
        try (EmbeddedRedis redis = EmbeddedRedis.builder().name("pause").start()) {
            ClusterNode node = redis.node(0);
            RedisBenchmark write = new RedisBenchmark("set", List.of(), 16, requests, List.of("-r", "" + keys));
            write.runEmbedded(redis.port());
            long growingMs = longestMs.getAndSet(0);
            long growing = collections.getAndSet(0);
            node.execute("CONFIG", "SET", "slowlog-log-slower-than", "2000");
            node.execute("SLOWLOG", "RESET");
            write.runEmbedded(redis.port());
            System.out.printf(
                    Locale.ROOT,
                    "%s keys; longest GC pause while loading %d ms (of %d), afterwards %d ms (of %d);"
                            + " commands over 2 ms: %s%n",
                    node.execute("DBSIZE"),
                    growingMs,
                    growing,
                    longestMs.get(),
                    collections.get(),
                    node.execute("SLOWLOG", "LEN"));
            long beganNs = System.nanoTime();
            node.execute("FLUSHALL");
            System.out.printf(Locale.ROOT, "FLUSHALL %.2f ms%n", (System.nanoTime() - beganNs) / 1e6);
        }
        try (CpuMeter meter = new CpuMeter()) {
            meter.run("warm-up", WARM_UP, i -> meter.client.set("w" + i, "v"));
            meter.client.execute("FLUSHALL");
            SplittableRandom random = new SplittableRandom(1);
            meter.run("growing", keys, i -> meter.client.set("key:" + i, "value"));
            meter.run(
                    "overwritten",
                    keys,
                    i -> meter.client.set("key:" + random.nextInt(keys), "x".repeat(random.nextInt(64))));
            meter.run("deleted", keys, i -> meter.client.del("key:" + i));
        }
    }

    /**
     * Measures the CPU time of both the event loop and the caller, because in-process commands often run on the
     * caller's thread.
     */
    private static final class CpuMeter implements AutoCloseable {
        private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        private final EmbeddedRedis redis = EmbeddedRedis.builder().start();
        private final long loop = LoopThreads.all().stream()
                .filter(thread -> thread.getName().contains("-loop-"))
                .findAny()
                .orElseThrow()
                .getId();
        final LocalClient client = redis.client();

        private long cpuNs() {
            return threads.getCurrentThreadCpuTime() + threads.getThreadCpuTime(loop);
        }

        void run(String name, int count, IntConsumer command) {
            long longestNs = 0;
            long beforeNs = cpuNs();
            for (int i = 0; i < count; i++) {
                command.accept(i);
                long nowNs = cpuNs();
                longestNs = Math.max(longestNs, nowNs - beforeNs);
                beforeNs = nowNs;
            }
            System.out.printf(
                    Locale.ROOT,
                    "%s: longest event-loop iteration %.2f ms of CPU (of %d)%n",
                    name,
                    longestNs / 1e6,
                    count);
        }

        @Override
        public void close() {
            redis.close();
        }
    }
}
