package io.clusterjar.engine.recording;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The periods in which a node's timeouts were delayed, because it was suspended or its clock lost time. Thread-safe.
 */
public final class Pauses {
    static final int MAX_PERIODS = 128;

    private static final long OPEN = Long.MAX_VALUE;

    private static final class Period {
        final long startNs;

        /** The speed of the node's clock, below 1. */
        final double rate;

        long endNs = OPEN;

        Period(long startNs, double rate) {
            this.startNs = startNs;
            this.rate = rate;
        }
    }

    private final RequestRecording recording;
    private final ArrayDeque<Period> periods = new ArrayDeque<>();
    private @Nullable Period suspension;
    private @Nullable Period slowClock;

    Pauses(RequestRecording recording) {
        this.recording = recording;
    }

    /** Notes that the node is paused or asleep, or no longer so. */
    public synchronized void setSuspended(boolean suspended) {
        if (suspended != (suspension != null)) {
            end(suspension);
            suspension = suspended ? begin(0) : null;
        }
    }

    public synchronized void setClockRate(double rate) {
        end(slowClock);
        slowClock = rate < 1 ? begin(rate) : null;
    }

    public synchronized void onClockJump(long forwardNs) {
        if (forwardNs < 0) {
            begin(0).endNs = recording.nowNs() - forwardNs;
        }
    }

    private Period begin(double rate) {
        Period period = new Period(recording.nowNs(), rate);
        recording.lineage().addBounded(periods, period, MAX_PERIODS);
        return period;
    }

    private void end(@Nullable Period period) {
        if (period != null) {
            period.endNs = recording.nowNs();
        }
    }

    /** Returns how much longer than {@code timeoutNs} a timeout takes that starts on the node at {@code sinceNs}. */
    public synchronized long delayNs(long sinceNs, long timeoutNs) {
        long delayNs = 0;
        for (Period period : periods) {
            long fromNs = Math.max(sinceNs, period.startNs);
            long leftNs = sinceNs + timeoutNs + delayNs - fromNs;
            if (leftNs < 0) {
                break;
            }
            double lengthNs = Math.max(0, (period.endNs == OPEN ? recording.nowNs() : period.endNs) - fromNs);
            delayNs += (long)
                    ((1 - period.rate) * (period.rate == 0 ? lengthNs : Math.min(lengthNs, leftNs / period.rate)));
        }
        return delayNs;
    }
}
