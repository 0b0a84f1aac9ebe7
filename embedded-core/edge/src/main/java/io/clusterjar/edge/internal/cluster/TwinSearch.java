package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.election.Presence;
import io.clusterjar.engine.site.election.Presence.State;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One search among the peers for nodes with the IDs of this machine's nodes. See {@link TwinCheck}. */
final class TwinSearch {
    /**
     * Another node with the ID of one of this machine.
     *
     * @param precedence positive if it is the original, negative if it is the copy, and 0 if that is unknown
     */
    record Twin(String address, boolean admitted, int precedence) {}

    private final NodeAccess access;
    private final List<Presence> own;
    private final Map<Address, Presence> answers = new LinkedHashMap<>();
    private boolean complete;

    /** Asks every node of the peers, and of {@code others}. */
    TwinSearch(ClusterSettings settings, NodeAccess access, List<Presence> own, List<Peer> others)
            throws InterruptedException {
        this.access = access;
        this.own = own;
        Set<Address> machines = new LinkedHashSet<>(settings.resolve(access, new ArrayList<>()));
        complete = machines.size() >= settings.machines();
        others.forEach(machine -> machines.add(machine.address()));
        for (Address machine : machines) {
            for (Address node :
                    Peer.at(machine, settings.nodeCount(), Peer.State.ACTIVE).nodes()) {
                try {
                    answers.put(node, read(access, node));
                } catch (IOException e) {
                    complete = false;
                    if (e instanceof SocketTimeoutException) {
                        break; // each further node would cost another timeout
                    }
                }
            }
        }
    }

    /** Asks one node. A real server needs no admission. */
    static Presence read(NodeAccess access, Address node) throws IOException {
        Reply reply = access.call(node, NodeAccess.REPLY_TIMEOUT, NodeAccess.utf8(Presence.REQUEST));
        if (reply.isError() && reply.text().startsWith(SiteRequest.UNSUPPORTED)) {
            return new Presence(access.require(node, "CLUSTER", "MYID").text(), "", State.ADMITTED, null, null);
        }
        try {
            return Presence.parse(SocketConnection.require("REPLCONF", reply).elements().stream()
                    .map(Reply::text)
                    .toList());
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Nullable
    Twin strongestTwin() {
        return twins().stream().max(Comparator.comparingInt(Twin::precedence)).orElse(null);
    }

    private List<Twin> twins() {
        List<Twin> twins = new ArrayList<>();
        for (Presence node : own) {
            answers.forEach((address, other) -> {
                if (other.id().equals(node.id()) && !isOwn(other) && other.state() != State.COPY) {
                    twins.add(new Twin(address.toBracketedString(), isAdmitted(other), compare(other, node)));
                }
            });
        }
        return twins;
    }

    private int compare(Presence first, Presence second) {
        return Comparator.comparing(this::isAtHome)
                .thenComparing(TwinSearch::isAdmitted)
                .compare(first, second);
    }

    /** Returns the address of a twin that takes part, even if only another machine reaches it, or null. */
    @Nullable
    String findActiveTwin() {
        for (Twin twin : twins()) {
            if (twin.admitted()) {
                return twin.address();
            }
        }
        return complete ? null : askWitnesses();
    }

    private @Nullable String askWitnesses() {
        for (Map.Entry<Address, Presence> witness : answers.entrySet()) {
            if (isAdmitted(witness.getValue())) {
                for (ClusterNodesEntry entry : viewOf(witness.getKey())) {
                    if (entry.connected()
                            && Stream.of("fail", "fail?", "noaddr").noneMatch(entry::hasFlag)
                            && !answers.containsKey(entry.address())
                            && own.stream()
                                    .anyMatch(node ->
                                            !isAdmitted(node) && node.id().equals(entry.id()))) {
                        return entry.address().toBracketedString();
                    }
                }
            }
        }
        return null;
    }

    private List<ClusterNodesEntry> viewOf(Address node) {
        try {
            return NodeReport.parseView(
                    node, access.require(node, "CLUSTER", "NODES").text());
        } catch (IOException unreachable) {
            complete = false;
            return List.of();
        }
    }

    /** Returns true if a machine is missing, and nothing answers at the home of a node. */
    boolean mayMissOriginal() {
        return !complete
                && own.stream()
                        .anyMatch(node -> !isAdmitted(node)
                                && node.home() != null
                                && atHomeOf(node).isEmpty());
    }

    boolean isAlone() {
        return answers.values().stream().allMatch(this::isOwn);
    }

    private boolean isAtHome(Presence node) {
        return atHomeOf(node)
                .filter(found -> found.runId().equals(node.runId()))
                .isPresent();
    }

    private Optional<Presence> atHomeOf(Presence node) {
        return answers.entrySet().stream()
                .filter(answer -> answer.getKey().toBracketedString().equals(node.home()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private boolean isOwn(Presence other) {
        return own.stream().anyMatch(node -> node.runId().equals(other.runId()));
    }

    private static boolean isAdmitted(Presence node) {
        return node.state() == State.ADMITTED;
    }
}
