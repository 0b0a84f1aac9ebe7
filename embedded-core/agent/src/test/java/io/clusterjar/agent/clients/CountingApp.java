package io.clusterjar.agent.clients;

import io.clusterjar.agent.Application;
import io.clusterjar.agent.Instance;
import io.clusterjar.simulation.Run;
import java.time.Duration;
import java.util.List;

/**
 * An application that uses an unmodified client until the faults end, and then closes it. Four times a second, it
 * increments a counter and publishes a message, to which it is also subscribed. It tolerates every fault, and reports
 * its progress as probes.
 */
public abstract class CountingApp implements Application {
    /** Reached when an operation throws. */
    public static final String FAILED = "operation-failed";
    /** Reached, with the key appended, when a write is acknowledged in the last quarter of the run. */
    public static final String WROTE_LATE = "wrote-late-to-";
    /** Reached when a message arrives in the last quarter of the run. */
    public static final String RECEIVED_LATE = "received-late";
    /** Reached when the client has been closed. */
    public static final String CLOSED = "client-closed";

    /** One key on each master of a cluster of three. */
    public static final List<String> KEYS = List.of("a", "b", "c");

    static final String CHANNEL = "visits";
    static final Duration PERIOD = Duration.ofMillis(250);
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    Instance instance;
    Run run;

    @Override
    public final void start(Instance started) throws Exception {
        instance = started;
        run = started.run();
        connect();
        run.thread("counter", () -> {
            count();
            close();
            run.reached(CLOSED);
        });
    }

    /** Creates the client and subscribes to the channel. */
    abstract void connect() throws Exception;

    /** Increments a counter and publishes a message. */
    abstract void visit(String key) throws Exception;

    /** Returns true for an exception that a fault can cause. Any other one fails the run. */
    abstract boolean isExpected(Throwable failure);

    abstract void close() throws Exception;

    void count() throws Exception {
        for (int i = 0; !run.isOver(); i++) {
            try {
                visit(key(i));
                onAcknowledged(key(i));
            } catch (Exception e) {
                if (!isExpected(e)) {
                    throw e;
                }
                run.reached(FAILED);
            }
            Thread.sleep(PERIOD.toMillis());
        }
    }

    static String key(long visit) {
        return KEYS.get((int) (visit % KEYS.size()));
    }

    final void onAcknowledged(String key) {
        reachedIfLate(WROTE_LATE + key);
    }

    final void onMessage() {
        reachedIfLate(RECEIVED_LATE);
    }

    private void reachedIfLate(String probe) {
        if (!run.isOver() && run.nowMs() > run.duration().toMillis() * 3 / 4) {
            run.reached(probe);
        }
    }
}
