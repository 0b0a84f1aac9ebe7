package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.slots.SlotRequest;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A command for one node.
 *
 * @param event the text to log when the command has been executed, or an empty string
 * @param patience the number of node timeouts for which every plan must contain the step before it is executed
 */
record Step(NodeReport node, Kind kind, List<String> arguments, String event, int patience) {
    enum Kind {
        MEET,
        SET_EPOCH,
        BUMP_EPOCH,
        /** Raises a master's epoch above that of its replica, only if gossip has had ample time and changed nothing. */
        OUTBID_REPLICA,
        ADD_SLOTS,
        SET_SLOT,
        REPLICATE,
        RESET,
        FORGET,
        /** Pauses the writes of a running master. */
        MANUAL_FAILOVER,
        /** Ignores the master, and so drops the writes that it is executing. */
        TAKEOVER,
        REJOIN,
        RELEASE,
        RAISE,
        LOST,
        ABSENT,
        MEMBERS,
        RECONNECT,
        RENAME,
        DISMISS,
        YIELD,
        TAKE
    }

    static Step of(NodeReport node, String event, Kind kind, Object... arguments) {
        return new Step(
                node, kind, Arrays.stream(arguments).map(String::valueOf).toList(), event, 0);
    }

    Step after(int nodeTimeouts) {
        return new Step(node, kind, arguments, event, nodeTimeouts);
    }

    List<String> command() {
        Object[] words = arguments.toArray();
        return switch (kind) {
            case MEET -> cluster("MEET");
            case SET_EPOCH -> cluster("SET-CONFIG-EPOCH");
            case BUMP_EPOCH, OUTBID_REPLICA -> cluster("BUMPEPOCH");
            case ADD_SLOTS -> cluster("ADDSLOTSRANGE");
            case SET_SLOT -> cluster("SETSLOT");
            case REPLICATE -> cluster("REPLICATE");
            case RESET -> cluster("RESET", "HARD");
            case FORGET -> cluster("FORGET");
            case TAKEOVER -> cluster("FAILOVER", "TAKEOVER");
            case MANUAL_FAILOVER -> cluster("FAILOVER");
            case REJOIN -> SiteRequest.REJOIN.command(words);
            case RELEASE -> SiteRequest.RELEASE.command(words);
            case RAISE -> SiteRequest.RAISE.command(words);
            case LOST -> SiteRequest.LOST.command(words);
            case ABSENT -> SiteRequest.ABSENT.command(words);
            case MEMBERS -> SiteRequest.MEMBERS.command(words);
            case RECONNECT -> SiteRequest.RECONNECT.command(words);
            case RENAME -> SiteRequest.RENAME.command(words);
            case DISMISS -> SiteRequest.DISMISS.command(words);
            case YIELD -> SlotRequest.YIELD.command(words);
            case TAKE -> SlotRequest.TAKE.command(words);
        };
    }

    private List<String> cluster(String... subcommand) {
        return Stream.of(List.of("CLUSTER"), List.of(subcommand), arguments)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns true for a change of role that Redis saves without an fsync. */
    boolean needsFsync() {
        return kind == Kind.REPLICATE || kind == Kind.ADD_SLOTS;
    }

    /** Returns true for a step that reacts to a master without its data, or to a long wait. */
    boolean followsLoss() {
        return switch (kind) {
            case TAKEOVER, FORGET, BUMP_EPOCH, OUTBID_REPLICA -> true;
            default -> patience > 0;
        };
    }

    @Override
    public String toString() {
        return node.address() + " " + String.join(" ", command());
    }
}
