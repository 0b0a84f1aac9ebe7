package io.clusterjar;

import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.internal.timeline.TimelineLane;
import io.clusterjar.internal.timeline.TimelineRecorder;
import java.util.Objects;

/**
 * A client's lane in the {@link Timeline}, which records its operations and their outcomes. Thread-safe.
 *
 * @since 0.1.0
 */
public final class TimelineClient {
    private final TimelineRecorder recorder;
    private final TimelineLane lane;

    TimelineClient(TimelineRecorder recorder, TimelineLane lane) {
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
        private final String command;
        private final long startNs;

        private Operation(String what, long startNs) {
            this.command = what;
            this.startNs = startNs;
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

        private void end(String result, long outcome) {
            recorder.record(EventKind.OPERATION, lane, null, startNs, outcome, 0, command + " -> " + result);
        }
    }
}
