package io.clusterjar.edge.internal.cluster;

import io.clusterjar.ClusterjarException;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.process.ClusterNodesEntry;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Adds and removes a machine. It moves the slots, and the machines' drivers then place the replicas. An interrupted
 * operation continues when it is called again. Used by one thread.
 */
final class Resizer {
    /** The longest wait for one stage, such as the first synchronisation of a replica. */
    static final Duration STAGE_LIMIT = Duration.ofMinutes(2);

    private static final long POLL_MS = 50;
    /** A machine that has just started needs a moment to name its nodes. */
    private static final int START_POLLS = 100;

    private static final int FORGET_TRIES = 5;
    private static final long ROUND_MS = 3000;

    private final ClusterSettings settings;
    private final NodeAccess access;
    private final Observer observer;
    private final SlotTransfer transfer;

    /** Creates a resizer. {@code credentials} are the arguments of {@code AUTH} with which nodes reach each other. */
    Resizer(ClusterSettings settings, NodeAccess access, List<String> credentials) {
        this.settings = settings;
        this.access = access;
        observer = new Observer(settings, access);
        transfer = new SlotTransfer(access, credentials);
    }

    /**
     * Adds or removes a machine.
     *
     * @throws ClusterjarException if that is not possible or did not finish
     */
    void run(Address peer, boolean add) {
        String failure = "Cannot " + (add ? "add" : "remove") + " the machine " + peer.toBracketedString() + ": ";
        try {
            List<String> ips = access.resolve(List.of(peer.host()), NameResolver.TIMEOUT_MS)
                    .get(0);
            if (ips.isEmpty()) {
                throw new IOException(peer.host() + " does not resolve");
            }
            Address machine = new Address(ips.get(0), peer.port());
            if (add) {
                add(machine);
            } else {
                remove(machine);
            }
        } catch (IOException e) {
            throw new ClusterjarException(failure + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterjarException(failure + "interrupted", e);
        }
    }

    private void add(Address machine) throws IOException, InterruptedException {
        for (int polls = 0; Marker.read(access, machine) == null; polls++) {
            if (polls == START_POLLS) {
                throw new IOException("it is not a machine of an edge cluster");
            }
            access.sleep(POLL_MS);
        }
        Observation seen = await(now -> find(now, machine) == null
                ? "it has not joined. Its own peers must list itself and the machines of the cluster"
                : "");
        transfer.finishOpenSlots(seen);
        seen = await(this::unsettled);
        List<NodeReport> masters = masters(seen);
        List<NodeReport> free = seen.freeNodes(Objects.requireNonNull(find(seen, machine)));
        if (masters.size() < countMachines(seen) && !free.isEmpty()) {
            startShard(masters, free.get(0));
            masters = masters(await(this::unsettled));
        }
        transfer.balance(masters);
        await(this::unsettled);
    }

    /** Moves one slot, so that the drivers give the new master its replicas before it receives the others. */
    private void startShard(List<NodeReport> masters, NodeReport target) throws IOException, InterruptedException {
        NodeReport source = Collections.max(masters, Comparator.comparingInt(node -> Observation.slotsOf(node.self())
                .count()));
        await(now -> isClusterOk(target) ? "" : target.address() + " reports cluster_state:fail");
        String parameter = "min-replicas-to-write";
        String minimum = access.require(target.address(), "CONFIG", "GET", parameter)
                .at(1)
                .text();
        access.require(target.address(), "CONFIG", "SET", parameter, "0");
        try {
            transfer.move(source.self().slots().get(0).first(), source, target);
            await(this::unsettled);
        } finally {
            access.require(target.address(), "CONFIG", "SET", parameter, minimum);
        }
    }

    private boolean isClusterOk(NodeReport node) {
        try {
            return access.require(node.address(), "CLUSTER", "INFO").text().contains("cluster_state:ok");
        } catch (IOException unreachable) {
            return false;
        }
    }

    private void remove(Address machine) throws IOException, InterruptedException {
        Observation seen = observer.observe(null);
        List<Address> addresses =
                Peer.at(machine, settings.nodeCount(), Peer.State.ACTIVE).nodes();
        List<ClusterNodesEntry> leaving = nodesAt(seen, addresses);
        Peer peer = find(seen, machine);
        if (leaving.isEmpty() || (peer == null && leaving.stream().anyMatch(node -> !node.hasFlag("fail")))) {
            throw new IOException("it is not a machine of this cluster");
        }
        int remaining = countMachines(seen) - (peer == null ? 0 : 1);
        if (remaining <= settings.replicas()) {
            throw new IOException("replicas=" + settings.replicas() + " needs " + settings.nodeCount()
                    + " machines, and " + remaining + " would remain");
        }
        List<Address> running = peer == null
                ? List.of()
                : seen.reportsOf(peer).stream().map(NodeReport::address).toList();
        transfer.finishOpenSlots(seen);
        mark(machine, running, Peer.State.CLOSING);
        shrink(machine, remaining);
        seen = evacuate(machine, addresses);
        mark(machine, running, Peer.State.REMOVED);
        for (int tries = 0; !nodesAt(seen, addresses).isEmpty(); tries++) {
            if (tries == FORGET_TRIES) {
                throw new IOException("its nodes keep rejoining. Stop it, and remove it again");
            }
            for (Address node : running) {
                access.require(node, "CLUSTER", "RESET", "HARD");
            }
            forget(seen, nodesAt(seen, addresses), addresses);
            access.sleep(ROUND_MS); // a driver that has not seen the mark yet can introduce the nodes again
            seen = observer.observe(null);
        }
        await(this::unsettled);
    }

    /** Empties masters until there is one for each remaining machine, those on the leaving machine first. */
    private void shrink(Address machine, int remaining) throws IOException, InterruptedException {
        while (true) {
            Observation seen = await(Resizer::unreachableMaster);
            List<NodeReport> masters = masters(seen);
            List<ClusterNodesEntry> local = Handover.mastersOn(seen, machine);
            if (masters.size() <= remaining && (settings.replicas() > 0 || local.isEmpty())) {
                return;
            }
            NodeReport emptied = Collections.min(
                    masters,
                    Comparator.comparing((NodeReport node) -> !local.contains(node.self()))
                            .thenComparingInt(
                                    node -> Observation.slotsOf(node.self()).count()));
            transfer.drain(masters, emptied);
            await(now -> now.replicasOf(emptied.id()).stream().anyMatch(node -> now.report(node.id()) != null)
                    ? "the replicas of the emptied master have not been released"
                    : "");
        }
    }

    /** Fails the machine's remaining masters over. */
    private Observation evacuate(Address machine, List<Address> addresses) throws IOException, InterruptedException {
        for (int attempts = ClusterSettings.MAX_MACHINES; attempts > 0; attempts--) {
            Observation seen = await(now -> {
                Plan plan = Handover.plan(now, machine);
                return plan.steps().isEmpty() ? plan.pending() : "";
            });
            if (nodesAt(seen, addresses).stream().allMatch(node -> node.slots().isEmpty())) {
                return seen;
            }
            for (Step step : Handover.plan(seen, machine).steps()) {
                access.require(step.node().address(), step.command().toArray(String[]::new));
                await(now -> now.reports().stream()
                                .allMatch(node -> node.knowsOwner(step.node().id()))
                        ? ""
                        : step.node().address() + " has not taken over");
            }
        }
        throw new IOException("one of its masters has no replica that can take over");
    }

    private void forget(Observation seen, List<ClusterNodesEntry> leaving, List<Address> addresses) throws IOException {
        for (NodeReport node : seen.reports()) {
            for (ClusterNodesEntry gone : leaving) {
                if (!addresses.contains(node.address()) && node.entry(gone.id()) != null) {
                    Reply reply = access.call(
                            node.address(),
                            NodeAccess.REPLY_TIMEOUT,
                            NodeAccess.utf8(List.of("CLUSTER", "FORGET", gone.id())));
                    if (!reply.text().startsWith("ERR Unknown node")) { // its driver was faster
                        SocketConnection.require("CLUSTER FORGET", reply);
                    }
                }
            }
        }
    }

    private void mark(Address machine, List<Address> nodes, Peer.State state) throws IOException {
        Marker marker = new Marker(machine.port(), settings.nodeCount(), state);
        for (Address node : nodes) {
            access.require(node, "CONFIG", "SET", Marker.PARAMETER, marker.toString());
        }
    }

    private static List<ClusterNodesEntry> nodesAt(Observation seen, List<Address> addresses) {
        return seen.members().stream()
                .filter(node -> {
                    NodeReport report = seen.report(node.id());
                    return addresses.contains(report == null ? node.address() : report.address());
                })
                .toList();
    }

    private static @Nullable Peer find(Observation seen, Address machine) {
        return seen.machines().stream()
                .filter(peer -> peer.address().equals(machine))
                .findFirst()
                .orElse(null);
    }

    /** Counts the machines that have nodes in the cluster. The peers may still list one that was removed. */
    private static int countMachines(Observation seen) {
        return (int) seen.members().stream()
                .map(seen::machineOf)
                .filter(index -> index >= 0)
                .distinct()
                .count();
    }

    private static List<NodeReport> masters(Observation seen) {
        return seen.owners().stream()
                .map(owner -> Objects.requireNonNull(seen.report(owner.id())))
                .toList();
    }

    private static String unreachableMaster(Observation seen) {
        return seen.owners().stream()
                .filter(owner -> seen.report(owner.id()) == null)
                .map(owner -> "the master " + owner.address() + " is unreachable, or not on an edge machine")
                .findFirst()
                .orElse(Recovery.plan(seen).pending());
    }

    private String unsettled(Observation seen) {
        String pending = Planner.plan(seen, settings.replicas()).pending();
        return pending.isEmpty() ? unreachableMaster(seen) : pending;
    }

    /** Waits until {@code obstacle} returns an empty string. */
    private Observation await(Function<Observation, String> obstacle) throws IOException, InterruptedException {
        long deadlineMs = access.nowMs() + STAGE_LIMIT.toMillis();
        while (true) {
            Observation seen = observer.observe(null);
            String reason = obstacle.apply(seen);
            if (reason.isEmpty()) {
                return seen;
            } else if (access.nowMs() >= deadlineMs) {
                throw new IOException("timed out after " + Durations.format(STAGE_LIMIT) + ": " + reason);
            }
            access.sleep(POLL_MS);
        }
    }
}
