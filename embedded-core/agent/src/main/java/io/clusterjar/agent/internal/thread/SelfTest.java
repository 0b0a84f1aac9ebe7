package io.clusterjar.agent.internal.thread;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.internal.process.Scheduler;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Checks in a short simulation that the patched JDK keeps threads, time, channels and identity hashes inside it. A JDK
 * can have every patched method and still take another path.
 */
public final class SelfTest {
    private static final long WAIT_MS = 100;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private record Key(Object component) {}

    private SelfTest() {}

    /** Throws an {@link IllegalStateException} that names the first check that fails. */
    public static void run() {
        run(checks());
    }

    /** Returns the checks by the name of what they test. Each runs on a simulated thread and must return true. */
    static Map<String, Callable<Boolean>> checks() {
        Map<String, Callable<Boolean>> checks = new LinkedHashMap<>();
        checks.put("Thread.start", () -> isSimulated(work -> new Thread(work).start()));
        checks.put("the common ForkJoinPool", () -> isSimulated(ForkJoinPool.commonPool()));
        checks.put("CompletableFuture.runAsync", () -> isSimulated(new CompletableFuture<>().defaultExecutor()));
        checks.put(
                "ForkJoinTask.fork",
                () -> isSimulated(work -> ForkJoinTask.adapt(work).fork().quietlyJoin()));
        checks.put("TimeUnit.sleep", SelfTest::sleepsInVirtualTime);
        checks.put(
                "Instant.now", () -> Instant.now().toEpochMilli() == process().wallTimeNs() / NANOS_PER_MILLI);
        checks.put("Selector.open", () -> isVirtual(Selector.open()));
        checks.put("SocketChannel.open", () -> isVirtual(SocketChannel.open()));
        checks.put("the hash code of a list", () -> isRepeatable(() -> List.of(new Object())));
        checks.put("the hash code of a record", () -> isRepeatable(() -> new Key(new Object())));
        return checks;
    }

    static void run(Map<String, Callable<Boolean>> checks) {
        List<String> pending = new ArrayList<>(checks.keySet());
        SeedResult result = Simulation.of(EmbeddedRedis.builder())
                .duration(Duration.ofSeconds(1))
                .workload(run -> Scheduler.of(run).startProcess("self-test").start("main", () -> {
                    while (!pending.isEmpty()
                            && Objects.requireNonNull(checks.get(pending.getFirst()))
                                    .call()) {
                        pending.remove(0);
                    }
                }))
                .runSeed(1);
        if (!pending.isEmpty() || !result.passed()) {
            throw new IllegalStateException(
                    "The self-test failed" + (pending.isEmpty() ? "" : ": " + pending.getFirst() + " is not simulated"),
                    result.violation().orElse(null));
        }
    }

    private static boolean isSimulated(Executor executor) throws Exception {
        CompletableFuture<Boolean> simulated = new CompletableFuture<>();
        executor.execute(() -> simulated.complete(Task.current() != null));
        return simulated.get(WAIT_MS, TimeUnit.MILLISECONDS);
    }

    private static boolean sleepsInVirtualTime() throws InterruptedException {
        long startNs = process().nanoTime();
        TimeUnit.MILLISECONDS.sleep(WAIT_MS);
        return process().nanoTime() - startNs >= WAIT_MS * NANOS_PER_MILLI;
    }

    private static boolean isRepeatable(Supplier<Object> key) throws Exception {
        int first = hashInNewProcess(key);
        return hashInNewProcess(key) == first;
    }

    private static int hashInNewProcess(Supplier<Object> key) throws Exception {
        CompletableFuture<Integer> hash = new CompletableFuture<>();
        SimProcess other = process().scheduler().startProcess("hashing");
        other.start("main", () -> hash.complete(key.get().hashCode()));
        return hash.get(WAIT_MS, TimeUnit.MILLISECONDS);
    }

    private static boolean isVirtual(AutoCloseable channel) throws Exception {
        try (channel) {
            return channel.getClass().getModule().equals(SelfTest.class.getModule());
        }
    }

    private static SimProcess process() {
        return Objects.requireNonNull(Task.current()).process();
    }
}
