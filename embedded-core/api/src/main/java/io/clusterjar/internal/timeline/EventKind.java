package io.clusterjar.internal.timeline;

import java.util.List;
import java.util.Locale;

/**
 * The types of timeline events. Each constant declares its group and the JSON names of its text and numbers. Its own
 * name, in lower case with hyphens, is the JSON {@code kind}.
 */
public enum EventKind {
    STARTED(Group.LIFE, "address"),
    STOPPED(Group.LIFE, ""),
    CRASHED(Group.LIFE, ""),
    /** The node stopped because of an internal error. */
    FAILED(Group.LIFE, "why"),
    PAUSED(Group.LIFE, ""),
    RESUMED(Group.LIFE, ""),
    /** A node without a role, such as a sentinel, was running when the timeline was cleared. */
    RUNNING(Group.LIFE, ""),

    /**
     * The node's own role changed. {@code master} is 1 or 0, {@code epoch} is its configEpoch and {@code other} its
     * master.
     */
    ROLE(Group.ROLE, "", "master", "epoch"),
    /** The slot ranges that the node claims. */
    SLOTS(Group.SLOTS, "slots", "count", "epoch"),
    /** The node's configEpoch or currentEpoch changed. */
    EPOCH(Group.EPOCH, "", "configEpoch", "currentEpoch"),
    /** The node learned that {@code other} owns {@code count} slots. */
    SLOTS_SEEN(Group.SLOTS, "", "count", "epoch"),
    /** The node was configured to replicate from {@code other}. */
    REPLICA_OF(Group.ROLE, ""),

    /** The node marked {@code other} as PFAIL. */
    SUSPECTED(Group.SUSPICION, ""),
    /** The node marked {@code other} as FAIL. {@code byQuorum} is 1 if it counted the majority itself. */
    FAIL(Group.SUSPICION, "", "byQuorum"),
    /** The node cleared the failure flags of {@code other}. */
    RECOVERED(Group.SUSPICION, ""),
    /** The node's {@code cluster_state} changed. {@code ok} is 1 or 0. */
    STATE(Group.STATE, "", "ok"),

    /** A replica will start an election in {@code delayMs}. */
    ELECTION_SCHEDULED(Group.ELECTION, "", "delayMs", "rank", "offset"),
    /** A replica requested votes. */
    ELECTION_ASKED(Group.ELECTION, "", "epoch", "rank", "offset"),
    /** A replica cannot start an election. */
    ELECTION_BARRED(Group.ELECTION, "why"),
    /** A master voted for {@code other}. */
    VOTE_GRANTED(Group.ELECTION, "", "epoch"),
    /** A master denied {@code other} its vote. */
    VOTE_REFUSED(Group.ELECTION, "why", "epoch"),
    ELECTED(Group.ELECTION, "", "epoch", "votes"),
    /** A sentinel published an event, in Redis' format. */
    SENTINEL(Group.ELECTION, "event"),
    MANUAL_FAILOVER(Group.ELECTION, "step"),

    /**
     * A replica synchronised with {@code other}. {@code full} is 1 for a full and 0 for a partial resynchronisation.
     */
    LINK_UP(Group.REPLICATION, "", "full", "offset"),
    LINK_DOWN(Group.REPLICATION, "", "offset"),

    /** A fault was injected. The JSON {@code fault} line with the same number lists the affected links. */
    FAULT_BEGUN(Group.FAULT, "what", "fault"),
    /** A fault was healed after affecting {@code stopped} segments and packets. */
    FAULT_ENDED(Group.FAULT, "what", "fault", "stopped"),
    /**
     * A significant bus packet reached {@code other}. {@code type} is its name, plus the subject node for FAIL and
     * UPDATE. {@code sent} is the send time and {@code epoch} the sender's currentEpoch.
     */
    MESSAGE(Group.MESSAGE, "type", "sent", "epoch"),
    /**
     * A fault stopped traffic to {@code other}. {@code nth} counts per link and fault. Significant packets are always
     * recorded, other traffic only when {@code nth} is a power of two.
     */
    DROP(Group.DROP, "what", "fault", "nth"),

    /**
     * A client operation that started at {@code began} completed. {@code outcome} is 0 for success, 1 for failure and 2
     * for unknown.
     */
    OPERATION(Group.CLIENT, "operation", "began", "outcome"),
    /** A client request to the node {@code other}, with its reply and duration. */
    REQUEST(Group.CLIENT, "request", "took"),
    /** The node {@code other} acknowledged a client's write, and discarded it at {@code discarded}. */
    LOST_WRITE(Group.LOSS, "write", "discarded"),
    NOTE(Group.CLIENT, "note"),

    /** The node's wall clock is now offset from cluster time by {@code byMs}. */
    CLOCK_SKEWED(Group.CLOCK, "", "byMs"),
    /** The rate of the node's clocks changed. */
    CLOCK_DRIFTS(Group.CLOCK, "rate"),
    CLOCK_ADVANCED(Group.CLOCK, "", "byMs"),

    /** An invariant or assertion failed. {@code other} is set if a second lane is involved. */
    VIOLATION(Group.VIOLATION, "violation"),
    DEPLOYMENT(Group.LIFE, "what");

    /** The categories by which events can be filtered. */
    public enum Group {
        LIFE,
        ROLE,
        SLOTS,
        EPOCH,
        SUSPICION,
        STATE,
        ELECTION,
        REPLICATION,
        FAULT,
        MESSAGE,
        DROP,
        CLIENT,
        LOSS,
        CLOCK,
        VIOLATION;

        private final String label = name().toLowerCase(Locale.ROOT);

        /** Returns the name used in JSON. */
        public String label() {
            return label;
        }
    }

    static final int NUMBERS = 3;

    private final Group group;
    private final String textField;
    private final List<String> numbers;
    private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

    EventKind(Group group, String textField, String... numbers) {
        this.group = group;
        this.textField = textField;
        this.numbers = List.of(numbers);
    }

    /** Returns the name used in JSON. */
    public String label() {
        return label;
    }

    public Group group() {
        return group;
    }

    /** Returns the JSON name of the text, or an empty string if there is none. */
    public String textField() {
        return textField;
    }

    /** Returns the JSON names of the numbers, in order. */
    public List<String> numbers() {
        return numbers;
    }

    /** Returns true if the event sets a lasting state. The latest such event survives eviction from the ring. */
    boolean isStateChange() {
        return switch (group) {
            case LIFE, ROLE, SLOTS, EPOCH, SUSPICION, STATE, REPLICATION, FAULT, CLOCK ->
                this != SLOTS_SEEN && this != REPLICA_OF && this != CLOCK_ADVANCED && this != DEPLOYMENT;
            default -> false;
        };
    }

    boolean affectsClients() {
        return group == Group.LIFE || group == Group.FAULT || this == ROLE || this == SLOTS;
    }
}
