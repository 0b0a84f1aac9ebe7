package io.clusterjar.search.index;

import io.clusterjar.engine.module.ModuleContext;
import io.clusterjar.engine.port.time.Processor;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.store.Database;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Works off the backlogs of a node's indexes, one slice in each event-loop iteration, and retries the commands that
 * wait for them. In virtual time, a slice counts only steps and takes one millisecond. Used only on the node's thread.
 */
final class BackgroundIndexing {
    /** A step is about one word of a text. */
    private static final long SLICE_STEPS = 5000;

    /** Ends a slice early on a slow machine, or before the code is compiled. No result depends on where slices end. */
    private static final long SLICE_NS = 2_000_000;

    private static final long STEPS_PER_CLOCK_READ = 32;
    private static final long SLICE_INTERVAL_MS = 1;

    private final ModuleContext context;

    /** The indexes take turns in this order. */
    private final SequencedSet<Indexer> busy = new LinkedHashSet<>();

    private Timers.@Nullable Timer timer;

    BackgroundIndexing(ModuleContext context) {
        this.context = context;
    }

    /** Continues the backlog of an index in the background, if it has one. */
    void add(Indexer indexer) {
        if (indexer.isBusy()) {
            busy.add(indexer);
            schedule();
        }
    }

    /** Forgets an index that was dropped. The commands that wait for it run again. */
    void remove(Indexer indexer) {
        if (busy.remove(indexer)) {
            context.retryPostponed();
            if (busy.isEmpty()) {
                Timers.cancel(timer);
                timer = null;
            }
        }
    }

    private void schedule() {
        if (timer == null && !busy.isEmpty()) {
            timer = context.timers()
                    .processor()
                    .nextSlice(SLICE_INTERVAL_MS, () -> context.runWhenIdle(this::runSlice));
        }
    }

    private void runSlice() {
        Timers.cancel(timer); // It is another one if the indexes were replaced while this slice waited for a script.
        timer = null;
        if (busy.isEmpty()) {
            return;
        }
        Indexer indexer = busy.getFirst();
        Database db = context.database(0);
        Processor processor = context.timers().processor();
        long startNs = processor.realNs();
        long steps = 0;
        do {
            steps += indexer.work(db, context.nowMs(), STEPS_PER_CLOCK_READ);
        } while (indexer.isBusy() && steps < SLICE_STEPS && processor.realNs() - startNs < SLICE_NS);
        busy.remove(indexer);
        if (indexer.isBusy()) {
            busy.add(indexer);
        } else {
            onStopped(indexer);
        }
        schedule();
    }

    private void onStopped(Indexer indexer) {
        if (indexer.lacksMemory()) {
            context.log()
                    .warning("Not enough memory to index the keys of "
                            + indexer.index().name() + ". Its queries fail with an OOM error");
        }
        context.retryPostponed();
    }
}
