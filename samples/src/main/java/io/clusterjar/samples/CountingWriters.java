package io.clusterjar.samples;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import redis.clients.jedis.UnifiedJedis;

/** Threads that increment counters through a shared client. Each thread checks its own counters. */
final class CountingWriters {
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final List<Writer> writers = new ArrayList<>();

    /** Starts {@code threads} writers with {@code countersEach} counters each. */
    CountingWriters(UnifiedJedis client, int threads, int countersEach) {
        for (int i = 0; i < threads; i++) {
            Writer writer = new Writer(new ConsistencyChecker(client, "writer" + i, countersEach));
            writers.add(writer);
            writer.start();
        }
    }

    /** Stops the writers, checks every counter again, and returns the totals. */
    ConsistencyChecker.Totals stop() throws InterruptedException {
        stopped.set(true);
        ConsistencyChecker.Totals all = ConsistencyChecker.Totals.NONE;
        for (Writer writer : writers) {
            writer.join();
            all = all.plus(writer.checker.checkAll());
        }
        return all;
    }

    private final class Writer extends Thread {
        private final ConsistencyChecker checker;

        Writer(ConsistencyChecker checker) {
            super("clusterjar-sample-writer");
            this.checker = checker;
            setDaemon(true);
        }

        @Override
        public void run() {
            while (!stopped.get()) {
                checker.run(1);
            }
        }
    }
}
