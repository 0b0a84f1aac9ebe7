package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.function.Executable;

/** The bodies of consecutive tests. Each uses a client without a retry, and then leaves a seeded fault. */
final class TestSequence implements AutoCloseable {
    static final String CHANNEL = "news";
    static final String STREAM = "orders";
    static final String QUEUE = "{a}jobs";

    /** One key of each of three shards. */
    private static final List<String> KEYS = List.of("a", "b", "c");

    private static final long USE_DURING_FAULT_MS = 300;

    /** Two command timeouts. Some clients retry for longer. */
    private static final long MAX_FAULT_MS = 8_500;

    /** The messages of the client's subscription and stream listener. */
    final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    final CleanupWarnings warnings = new CleanupWarnings();

    private final Random random;
    private final List<String> failures = new ArrayList<>();
    private final ExecutorService background = Executors.newCachedThreadPool();
    private String previous = "the start";
    private int count;

    enum Feature {
        SUBSCRIPTION,
        STREAM_LISTENER,
        THREAD_SAFE
    }

    record Client(UnaryOperator<String> get, BiConsumer<String, String> set, Set<Feature> features) {}

    TestSequence(long seed) {
        random = new Random(seed);
    }

    void runNext(RedisDeployment redis, Client client) {
        runNext(redis, client, false, () -> {});
    }

    void runNext(RedisDeployment redis, Client client, boolean hasWorker, Executable furtherChecks) {
        count++;
        check(() -> {
            assertThat(warnings.take()).isEmpty();
            use(redis, client);
        });
        check(furtherChecks);
        redis.await().replicated();
        Leftover leftover = Leftover.values()[random.nextInt(Leftover.values().length)];
        String key = KEYS.get(random.nextInt(KEYS.size()));
        boolean awaitsFailover = random.nextInt(4) > 0;
        boolean used = random.nextBoolean();
        boolean lasts = hasWorker && random.nextInt(4) == 0;
        if (lasts) {
            leftover = Leftover.SILENT.get(random.nextInt(Leftover.SILENT.size()));
        }
        previous = leftover + " awaitsFailover=" + awaitsFailover + " used=" + used + " lasts=" + lasts;
        leftover.applyTo(redis, lasts ? QUEUE : key, awaitsFailover);
        if (lasts) { // While two writes time out, a worker gives up a pop that has not yet run.
            Runnable write = () -> client.set().accept("{a}probe", "");
            CompletableFuture.supplyAsync(() -> catchThrowable(write::run), background)
                    .thenApplyAsync(first -> catchThrowable(write::run), background)
                    .completeOnTimeout(null, MAX_FAULT_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
        if (used) { // The client meets the fault, with any result. The test may end before the command.
            CompletableFuture<String> read = CompletableFuture.supplyAsync(
                            () -> client.get().apply(key), background)
                    .exceptionally(Throwable::toString);
            (client.features().contains(Feature.THREAD_SAFE)
                            ? read.completeOnTimeout("", USE_DURING_FAULT_MS, TimeUnit.MILLISECONDS)
                            : read)
                    .join();
        }
    }

    /** Records a failure and continues, as a test run does. */
    void check(Executable body) {
        try {
            body.execute();
        } catch (Throwable e) {
            failures.add("test " + count + " after " + previous + ": " + e);
        }
    }

    private void use(RedisDeployment redis, Client client) throws InterruptedException {
        String value = "value " + count;
        ClusterNode master = redis.findMasterOf(redis instanceof EmbeddedSentinel ? "mymaster" : STREAM)
                .orElseThrow();
        boolean subscribes = client.features().contains(Feature.SUBSCRIPTION);
        if (subscribes) {
            master.execute("PUBLISH", CHANNEL, value);
        }
        for (String key : KEYS) {
            assertThat(client.get().apply(key)).isNull();
            client.set().accept(key, value);
        }
        if (subscribes) {
            assertThat(received.poll(5, TimeUnit.SECONDS)).as("message").isEqualTo(value);
        }
        if (client.features().contains(Feature.STREAM_LISTENER)) {
            master.execute("XADD", STREAM, "*", "item", "entry " + count);
            assertThat(received.poll(5, TimeUnit.SECONDS)).as("stream entry").isEqualTo("entry " + count);
        }
    }

    int count() {
        return count;
    }

    List<String> failures() {
        return failures;
    }

    @Override
    public void close() {
        background.shutdownNow();
        warnings.close();
    }
}
