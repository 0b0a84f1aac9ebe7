package io.clusterjar;

import io.clusterjar.timeline.EventKind;
import io.clusterjar.timeline.Recorder;
import io.clusterjar.timeline.TimelineLane;
import java.util.Objects;

/**
 * A client's lane in the {@link Timeline}, which records its operations and their outcomes. Thread-safe.
 *
 * @since 0.1.0
 */
public final class TimelineClient {
    private final Recorder recorder;
    private final TimelineLane lane;

    TimelineClient(Recorder recorder, TimelineLane lane) {
        this.recorder = recorder;
        this.lane = lane;
    }

    /** Returns the name of the lane. */
    public String name() {
        return lane.name();
    }

    /** Records a note at the current time. */
    public void note(String text) {
        Objects.requireNonNull(text, "text");
        recorder.record(EventKind.NOTE, lane, null, text);
    }

    /**
     * Starts an operation. It appears in the timeline when its outcome is recorded.
     *
     * @param what the command, such as {@code SET cart:42 apple}
     */
    public Operation operation(String what) {
        Objects.requireNonNull(what, "what");
        return new Operation(what, recorder.sinceStartNs());
    }

    /** An operation in progress. Record exactly one outcome for it. */
    public final class Operation {
        private final String what;
        private final long begunNs;

        private Operation(String what, long begunNs) {
            this.what = what;
            this.begunNs = begunNs;
        }

        /** Records that the operation succeeded with this reply. */
        public void done(String reply) {
            Objects.requireNonNull(reply, "reply");
            end(reply, 0);
        }

        /** Records that the operation was rejected and had no effect. */
        public void refused(String why) {
            Objects.requireNonNull(why, "why");
            end(why, 1);
        }

        /** Records that the outcome is unknown, for example after a timeout or a lost connection. */
        public void unknown(String why) {
            Objects.requireNonNull(why, "why");
            end(why, 2);
        }

        private void end(String told, long outcome) {
            recorder.record(EventKind.OPERATION, lane, null, begunNs, outcome, 0, what + " -> " + told);
        }
    }
}
