package io.clusterjar.edge.site;

import io.clusterjar.edge.EdgeClient;
import io.clusterjar.testing.Poll;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A thread that increments a counter in each of three shards. It fails at the first error, or lost or repeated write. */
final class Counters implements AutoCloseable {
    static final List<String> KEYS = List.of("a", "b", "c");

    private final FutureTask<Long> task;
    private volatile boolean stopped;
    private volatile long rounds;

    Counters(EdgeClient client) {
        task = new FutureTask<>(() -> {
            for (long round = 1; !stopped; round++) {
                for (String key : KEYS) {
                    long count = client.incr(key);
                    if (count != round) {
                        throw new AssertionError("INCR " + key + " returned " + count + " in round " + round);
                    }
                }
                rounds = round;
            }
            return rounds;
        });
        new Thread(task, "counters").start();
    }

    /** Waits for further writes to every shard, and throws the writer's failure. */
    void awaitProgress() throws Exception {
        long goal = rounds + 10;
        Poll.until("the writer makes progress", () -> task.isDone() || rounds >= goal);
        if (task.isDone()) {
            task.get();
        }
    }

    /** Stops the writer, and returns the value of each counter. */
    long stop() throws InterruptedException, ExecutionException {
        stopped = true;
        return task.get();
    }

    @Override
    public void close() {
        stopped = true;
    }
}
