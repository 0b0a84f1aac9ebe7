package io.clusterjar.internal.timeline;

import io.clusterjar.engine.port.time.Durations;
import java.time.Duration;

/** Formats events as text. */
final class EventFormatter {
    private static final long MILLIS_PER_DAY = 24L * 60 * 60 * 1000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private EventFormatter() {}

    /** Returns true if events of this kind appear in the list of recent events. */
    static boolean isLogged(EventKind kind) {
        return switch (kind) {
            case STARTED,
                    STOPPED,
                    CRASHED,
                    FAILED,
                    PAUSED,
                    RESUMED,
                    DEPLOYMENT,
                    SLOTS_SEEN,
                    REPLICA_OF,
                    SUSPECTED,
                    FAIL,
                    RECOVERED,
                    STATE,
                    ELECTION_SCHEDULED,
                    ELECTION_ASKED,
                    ELECTION_BARRED,
                    VOTE_GRANTED,
                    VOTE_REFUSED,
                    ELECTED,
                    SENTINEL,
                    MANUAL_FAILOVER -> true;
            default -> false;
        };
    }

    /** Formats the UTC time of day, the node and the description. */
    static String line(RecordedEvent event, String deployment, long wallMs) {
        long ms = Math.floorMod(wallMs, MILLIS_PER_DAY);
        StringBuilder text = new StringBuilder(64);
        digits(text, ms / 3_600_000, 2).append(':');
        digits(text, ms / 60_000 % 60, 2).append(':');
        digits(text, ms / 1000 % 60, 2).append('.');
        digits(text, ms % 1000, 3);
        String subject = event.lane() == null ? deployment : event.lane().name();
        return text.append(' ')
                .append(subject)
                .append(": ")
                .append(describe(event))
                .toString();
    }

    private static StringBuilder digits(StringBuilder text, long number, int width) {
        String digits = Long.toString(number);
        for (int i = digits.length(); i < width; i++) {
            text.append('0');
        }
        return text.append(digits);
    }

    /** Describes an event. Nodes outside the deployment are named by address. */
    static String describe(RecordedEvent event) {
        String other = event.other() == null ? "an unknown node" : event.other().name();
        return switch (event.kind()) {
            case STARTED -> "started on " + event.text();
            case STOPPED -> "stopped";
            case CRASHED -> "crashed";
            case FAILED -> "stopped after an error: " + event.text();
            case PAUSED -> event.text().isEmpty() ? "paused" : event.text();
            case RESUMED -> event.text().isEmpty() ? "resumed" : event.text();
            case RUNNING -> "is running";
            case ROLE ->
                event.a() == 1
                        ? "is a master" + (event.b() == 0 ? "" : ", epoch " + event.b())
                        : "is a replica of " + other;
            case SLOTS ->
                event.text().isEmpty() ? "owns no slots" : "owns slots " + event.text() + ", epoch " + event.b();
            case EPOCH -> "configEpoch " + event.a() + ", currentEpoch " + event.b();
            case SLOTS_SEEN -> "learns that " + other + " owns " + event.a() + " slots, epoch " + event.b();
            case REPLICA_OF -> "becomes a replica of " + other;
            case SUSPECTED -> "suspects " + other;
            case FAIL -> "marks " + other + " as FAIL" + (event.a() == 1 ? " (quorum reached)" : " (FAIL message)");
            case RECOVERED -> "marks " + other + " as reachable";
            case STATE -> "cluster_state:" + (event.a() == 1 ? "ok" : "fail");
            case ELECTION_SCHEDULED ->
                "schedules an election in " + event.a() + "ms, rank " + event.b() + ", offset " + event.c();
            case ELECTION_ASKED ->
                "requests votes, epoch " + event.a() + ", rank " + event.b() + ", offset " + event.c();
            case ELECTION_BARRED -> "cannot start an election: " + event.text();
            case VOTE_GRANTED -> "votes for " + other + ", epoch " + event.a();
            case VOTE_REFUSED -> "denies its vote to " + other + ", epoch " + event.a() + ": " + event.text();
            case ELECTED -> "is elected master, epoch " + event.a() + ", " + event.b() + " votes";
            case MANUAL_FAILOVER -> "manual failover: " + event.text();
            case LINK_UP -> (event.a() == 1 ? "full sync from " : "in sync with ") + other + " at offset " + event.b();
            case LINK_DOWN -> "loses the link to its master " + other + " at offset " + event.a();
            case FAULT_BEGUN -> "fault " + event.a() + " begins: " + event.text();
            case FAULT_ENDED -> "fault " + event.a() + " ends, " + event.b() + " packets blocked: " + event.text();
            case MESSAGE -> event.text() + " to " + other;
            case DROP -> event.text() + " to " + other + " blocked by fault " + event.a() + count(event.b());
            case OPERATION ->
                event.text() + " (" + (event.atNs() - event.a()) / NANOS_PER_MILLI + "ms" + outcome(event.b()) + ")";
            case REQUEST -> "request to " + other + ": " + event.text();
            case LOST_WRITE -> "LOST " + event.text() + ": acknowledged by " + other;
            case NOTE, DEPLOYMENT, SENTINEL -> event.text();
            case CLOCK_SKEWED -> "clock skewed by " + event.a() + "ms";
            case CLOCK_DRIFTS -> "clock runs at rate " + event.text();
            case CLOCK_ADVANCED -> "time advanced by " + Durations.format(Duration.ofMillis(event.a()));
            case VIOLATION -> "VIOLATION: " + event.text();
        };
    }

    private static String count(long nth) {
        return nth > 1 ? " (" + nth + " on this link)" : "";
    }

    private static String outcome(long outcome) {
        return outcome == 0 ? "" : outcome == 1 ? ", refused" : ", outcome unknown";
    }
}
