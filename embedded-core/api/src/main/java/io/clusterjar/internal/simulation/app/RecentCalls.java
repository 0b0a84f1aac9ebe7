package io.clusterjar.internal.simulation.app;

import io.clusterjar.internal.report.ReportText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

/** The last calls of a run and the delays of its jobs, for a failure report. Used only by the thread that has control. */
public final class RecentCalls {
    /** The setting that turns the delays of jobs off. */
    public static final String DELAY_PROPERTY = "clusterjar.delay-jobs";

    private static final int MAX_LINES = 40;

    /** Identical calls with a shorter gap may be a race, and are not taken as a poll. */
    private static final long MIN_POLL_NS = 50_000_000;

    interface Line {
        long atNs();

        String describe();
    }

    /** A line that is no call. */
    record Note(long atNs, String text) implements Line {
        @Override
        public String describe() {
            return ReportText.escape(text);
        }
    }

    /** The point at which a job is delayed. */
    public enum DelayKind {
        LATE_START("timer delayed by "),
        HOLD("job held after a call for ");

        private final String text;

        DelayKind(String text) {
            this.text = text;
        }
    }

    /** A delay of a job that has not ended yet. */
    public final class Delay {
        private final String text;
        private final long sinceNs = calls.nowNs();

        private Delay(String text) {
            this.text = text;
        }

        public void end() {
            if (!frozen && pending.remove(this)) {
                long endNs = calls.nowNs();
                endedNs += endNs - sinceNs;
                moveToEnd(new Note(endNs, describeAt(endNs)));
            }
        }

        private String describeAt(long atNs) {
            return calls.formatTime(atNs) + " " + text + formatLength(atNs - sinceNs);
        }
    }

    private final AppCalls calls;
    private final Deque<Line> lines = new ArrayDeque<>();

    /** At most one for each thread. */
    private final List<Delay> pending = new ArrayList<>();

    private long delays;
    private long endedNs;
    private boolean delaysDisabled;
    private boolean frozen;
    private long frozenAtNs;

    RecentCalls(AppCalls calls) {
        this.calls = calls;
    }

    public void onDelaysDisabled() {
        delaysDisabled = true;
    }

    public Delay startDelay(String instance, String thread, DelayKind kind) {
        Delay delay = new Delay(instance + " [" + thread + "] " + kind.text);
        if (!frozen) {
            pending.add(delay);
            delays++;
        }
        return delay;
    }

    void moveToEnd(Line line) {
        if (!frozen) {
            if (!lines.removeLastOccurrence(line) && lines.size() == MAX_LINES) {
                lines.remove();
            }
            lines.add(line);
        }
    }

    /**
     * Returns true if a call that has ended repeats an earlier one with the same reply. While there are only such calls,
     * each replaces its last repetition, so that idle polls do not displace the other lines.
     */
    boolean collapseIfRepeated(AppCall call) {
        boolean isIdleSince = true;
        for (Iterator<Line> earlier = lines.descendingIterator(); earlier.hasNext(); ) {
            Line line = earlier.next();
            if (line instanceof AppCall other && other.isLike(call) && call.atNs() - other.atNs() >= MIN_POLL_NS) {
                boolean replaces = isIdleSince && other.isRepetition();
                call.markRepetition(replaces ? other : null);
                if (replaces) {
                    earlier.remove();
                }
                return true;
            }
            isIdleSince &=
                    line instanceof AppCall other && (other.isLike(call) || other.isRepetition() || !other.hasEnded());
        }
        return false;
    }

    List<Line> lines() {
        return List.copyOf(lines);
    }

    boolean isFrozen() {
        return frozen;
    }

    /** Keeps the lines as they are, because the run has failed. */
    void freeze() {
        if (!frozen) {
            frozen = true;
            frozenAtNs = calls.nowNs();
        }
    }

    /** Returns the lines. Pending delays and the total come last, where a shortened report keeps them. */
    List<String> describe() {
        List<String> out = new ArrayList<>();
        lines.forEach(line -> out.add(line.describe()));
        long totalNs = endedNs;
        for (Delay delay : pending) {
            long atNs = frozen ? frozenAtNs : calls.nowNs();
            out.add(ReportText.escape(delay.describeAt(atNs)) + " so far (still pending)");
            totalNs += atNs - delay.sinceNs;
        }
        if (delays > 0) {
            out.add("delays of jobs, injected to find races: " + delays + " (" + formatLength(totalNs)
                    + " in total); -D" + DELAY_PROPERTY + "=false turns them off");
        } else if (delaysDisabled) {
            out.add("this run had -D" + DELAY_PROPERTY + "=false; a replay needs it too");
        }
        return out;
    }

    private static String formatLength(long lengthNs) {
        return String.format(Locale.ROOT, "%.1fms", lengthNs / 1e6);
    }
}
