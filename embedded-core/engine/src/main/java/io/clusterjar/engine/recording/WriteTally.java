package io.clusterjar.engine.recording;

/** The outcomes of one client's write commands. A node changes its own tallies; sums are made at a safepoint. */
public final class WriteTally {
    /** Commands that changed data and got a reply other than an error. A node also includes undelivered replies. */
    long acknowledged;

    long refused;
    long unanswered;

    WriteTally() {}

    public long acknowledged() {
        return acknowledged;
    }

    public long refused() {
        return refused;
    }

    public long unanswered() {
        return unanswered;
    }

    void add(WriteTally other) {
        acknowledged += other.acknowledged;
        refused += other.refused;
        unanswered += other.unanswered;
    }

    boolean isEmpty() {
        return acknowledged == 0 && refused == 0 && unanswered == 0;
    }
}
