package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.site.slots.SlotRecord;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The latest resize that was requested. Every shard stores it in its {@link SlotRecord}, so any driver can continue it.
 *
 * <pre>
 * KIND/HOST/PORT/SHARDS/EMPTIED/NODES/OTHERS      later versions may append fields
 * </pre>
 *
 * @param number the goal with the highest number applies
 * @param shards the number of shards afterwards
 * @param emptied the shard to empty first, or an empty string
 * @param nodes the short node IDs of the machine at the time of the request
 * @param others those of the other machines
 */
record ResizeGoal(
        long number, Kind kind, Address machine, int shards, String emptied, List<String> nodes, List<String> others) {
    private static final int FIELD_COUNT = 7;

    enum Kind {
        ADD,
        REMOVE,
        /** Removes a machine that was down at the time of the request, and does not wait for its copies. */
        ABANDON,
        ADDED,
        REMOVED
    }

    /** Returns the goal of the masters that serve, or null if none has one. */
    static @Nullable ResizeGoal of(Observation seen) {
        return Ownership.masters(seen).stream()
                .map(NodeReport::record)
                .filter(Objects::nonNull)
                .filter(record -> !record.goal().isEmpty())
                .max(Comparator.comparingLong(SlotRecord::goalNumber).thenComparing(SlotRecord::goal))
                .map(record -> parse(record.goalNumber(), record.goal()))
                .orElse(null);
    }

    /** Returns true if the site may have a machine without a shard, because one is joining or leaving. */
    static boolean isOpen(List<NodeReport> reports) {
        return reports.stream()
                .map(NodeReport::record)
                .filter(Objects::nonNull)
                .filter(record -> !record.goal().isEmpty())
                .map(record -> parse(record.goalNumber(), record.goal()))
                .anyMatch(goal -> goal.kind == Kind.ADD || goal.kind == Kind.REMOVE);
    }

    static ResizeGoal parse(long number, String text) {
        String[] fields = text.split("/", FIELD_COUNT + 1);
        if (fields.length < FIELD_COUNT) {
            throw new IllegalArgumentException("the goal " + text + " lacks some of its " + FIELD_COUNT + " fields");
        }
        return new ResizeGoal(
                number,
                Kind.valueOf(fields[0]),
                new Address(fields[1], Integer.parseInt(fields[2])),
                Integer.parseInt(fields[3]),
                fields[4],
                ids(fields[5]),
                ids(fields[6]));
    }

    private static List<String> ids(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }

    String text() {
        return String.join(
                "/",
                kind.name(),
                machine.host(),
                Integer.toString(machine.port()),
                Integer.toString(shards),
                emptied,
                String.join(",", nodes),
                String.join(",", others));
    }

    boolean isReached() {
        return kind == Kind.ADDED || kind == Kind.REMOVED;
    }

    boolean removes() {
        return kind == Kind.REMOVE || kind == Kind.ABANDON;
    }

    /** Returns a goal that supersedes this one, with another number of shards. */
    ResizeGoal withShards(int count) {
        return new ResizeGoal(number + 1, kind, machine, count, emptied, nodes, others);
    }

    ResizeGoal reached() {
        return isReached()
                ? this
                : new ResizeGoal(
                        number + 1, removes() ? Kind.REMOVED : Kind.ADDED, machine, shards, "", nodes, List.of());
    }

    /** Returns the machine if it answers. Its address counts only once all its node IDs have been replaced. */
    @Nullable
    Peer find(Observation seen) {
        Peer atAddress = null;
        for (Peer peer : seen.machines()) {
            List<String> ids =
                    seen.reportsOf(peer).stream().map(NodeReport::member).toList();
            if (ids.stream().anyMatch(nodes::contains)) {
                return peer;
            } else if (peer.address().equals(machine)
                    && !ids.isEmpty()
                    && ids.stream().noneMatch(others::contains)) {
                atAddress = peer;
            }
        }
        return atAddress;
    }

    /** Returns the index of the machine, which is that of its address if nothing answers there, or else -1. */
    int indexIn(Observation seen) {
        Peer found = find(seen);
        return seen.machines().stream()
                .filter(peer -> found != null
                        ? peer.equals(found)
                        : peer.address().equals(machine) && seen.reportsOf(peer).isEmpty())
                .mapToInt(seen.machines()::indexOf)
                .findFirst()
                .orElse(-1);
    }

    /** Returns the nodes of the machine that the site still knows, but that did not report. */
    List<ClusterNodesEntry> silentNodes(Observation seen, int nodeCount) {
        List<Address> addresses = Peer.at(machine, nodeCount, Peer.State.ACTIVE).nodes();
        return seen.members().stream()
                .filter(node -> seen.report(node.id()) == null)
                .filter(node -> nodes.contains(Term.memberOf(node.id()))
                        || (addresses.contains(node.address()) && !others.contains(Term.memberOf(node.id()))))
                .toList();
    }

    /** Returns the index of the machine whose copies must now move to the others, or -1. */
    static int leavingMachine(Observation seen) {
        ResizeGoal goal = of(seen);
        Peer peer = goal != null && goal.removes() && seen.owners().size() <= goal.shards ? goal.find(seen) : null;
        return peer == null ? -1 : seen.machines().indexOf(peer);
    }

    String describe() {
        return "the machine " + machine.toBracketedString() + " is being " + (removes() ? "removed" : "added");
    }
}
