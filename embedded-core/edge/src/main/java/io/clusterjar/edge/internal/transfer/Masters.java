package io.clusterjar.edge.internal.transfer;

import io.clusterjar.engine.port.disk.Volume;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.site.backup.TransferRequest;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The masters of a site, which together have the current keys of each slot exactly once. Immutable. */
final class Masters {
    private static final int NONE = -1;

    private final Requests requests;
    private final List<Master> all;
    private final int[] owners = new int[Slots.COUNT];

    private Masters(Requests requests, List<Master> all) {
        this.requests = requests;
        this.all = List.copyOf(all);
        Arrays.fill(owners, NONE);
        for (int i = 0; i < all.size(); i++) {
            assign(i, all.get(i).owned());
        }
        int[] serving = owners.clone();
        for (int i = 0; i < all.size(); i++) { // a target that has accepted the slots may have newer keys
            SlotSet unaccepted = new SlotSet();
            all.get(i).frozen().forEach(slot -> {
                if (serving[slot] == NONE) {
                    unaccepted.set(slot);
                }
            });
            assign(i, unaccepted);
        }
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            if (owners[slot] == NONE) {
                throw TransferException.temporary("slot " + slot + " has no master that is up");
            }
        }
    }

    private void assign(int index, SlotSet slots) {
        slots.forEach(slot -> {
            if (owners[slot] != NONE) {
                throw TransferException.temporary("two masters claim slot " + slot);
            }
            owners[slot] = index;
        });
    }

    /** Returns the first seed that answers, or throws the failure of the first. */
    static Address seed(Requests requests) {
        TransferException first = null;
        for (Address seed : requests.seeds()) {
            try {
                Master.describe(requests, seed);
                return seed;
            } catch (TransferException e) {
                first = first == null ? e : first;
            }
        }
        throw Objects.requireNonNull(first);
    }

    /** Finds the masters. All callers get them in the same order, so two transfers cannot block each other. */
    static Masters find(Requests requests) {
        Address seed = seed(requests);
        List<Master> found = new ArrayList<>();
        if (!Master.describe(requests, seed).clustered()) {
            found.add(Objects.requireNonNull(Master.read(requests, seed)));
            return new Masters(requests, found);
        }
        for (ClusterNodesEntry node : Master.view(requests, seed)) {
            if (node.isMaster() && !isAbsent(node)) {
                try {
                    Optional.ofNullable(Master.read(requests, node.hasFlag("myself") ? seed : node.address()))
                            .ifPresent(found::add);
                } catch (TransferException e) {
                    if (!node.slots().isEmpty()) { // otherwise it counts only if a slot turns out to have no master
                        throw e;
                    }
                }
            }
        }
        found.forEach(master -> requests.addSeed(master.address()));
        found.sort(Comparator.comparing(Master::id));
        return new Masters(requests, found);
    }

    private static boolean isAbsent(ClusterNodesEntry node) {
        return node.hasFlag("noaddr") || node.hasFlag("handshake") || isSuspected(node);
    }

    private static boolean isSuspected(ClusterNodesEntry node) {
        return node.hasFlag("fail") || node.hasFlag("fail?");
    }

    /** Reads the same masters again. While their writes are paused, their slots cannot change. */
    Masters refresh() {
        List<Master> current = new ArrayList<>();
        for (Master master : all) {
            Optional.ofNullable(Master.read(requests, master.address())).ifPresent(current::add);
        }
        return new Masters(requests, current);
    }

    /**
     * Throws if a master may have been replaced without knowing it, so that its data can be outdated. A successor has
     * promised a later term before its first write. If it is unreachable, the masters that elected it know of it.
     */
    void requireCurrent() {
        for (Master master : all.getFirst().description().clustered() ? all : List.<Master>of()) {
            for (ClusterNodesEntry node : Master.view(requests, master.address())) {
                Master known = all.stream()
                        .filter(each -> each.id().equals(node.id()))
                        .findFirst()
                        .orElse(null);
                boolean disagrees = known == null
                        ? node.isMaster() && !node.slots().isEmpty()
                        : !node.isMaster() || node.hasFlag("fail");
                if (disagrees || (node.masterId().equals(master.id()) && hasLaterTerm(node, master))) {
                    throw TransferException.temporary(Requests.describe(node.address(), "a failover is in progress"));
                }
            }
        }
    }

    private boolean hasLaterTerm(ClusterNodesEntry replica, Master master) {
        try {
            Ballot promise = isSuspected(replica)
                    ? Ballot.NONE
                    : Master.status(requests, replica.address()).promise();
            return promise.isAfter(master.term()) && !promise.hasMasterOf(master.term());
        } catch (TransferException unreachable) {
            return false; // a site with a machine down must still get its backups
        }
    }

    List<Master> all() {
        return all;
    }

    /** Returns the index in {@link #all} of the master that has a key. */
    int ownerOf(byte[] key) {
        return owners[Slots.slotOf(key)];
    }

    void open() {
        all.forEach(master -> requests.open(master.address()));
    }

    void sendToAll(TransferRequest request) {
        all.forEach(master -> requests.send(master.address(), request));
    }

    /** Returns the size of each master's volume, or 0 where it is unknown. Needs the sessions. */
    List<Long> volumeSizes() {
        return all.stream()
                .map(master -> requests.send(master.address(), TransferRequest.VOLUME.command()))
                .map(reply -> reply.value() instanceof RespValue.Int size ? size.value() : 0L)
                .toList();
    }

    /** Returns the free space of each running node. Replicas count, because the caller's machine can lack a master. */
    List<Long> freeBytesOfNodes() {
        Stream<Address> replicas = all.getFirst().view().stream()
                .filter(node -> !node.isMaster() && !isAbsent(node))
                .map(ClusterNodesEntry::address);
        return Stream.concat(all.stream().map(Master::address), replicas)
                .map(node -> requests.send(node, TransferRequest.FREE.command()))
                .map(reply -> reply.value() instanceof RespValue.Int free ? free.value() : Volume.UNKNOWN_FREE_BYTES)
                .toList();
    }

    boolean hasData() {
        return all.stream().anyMatch(master -> master.description().hasData());
    }

    boolean hasUnfinishedRestore() {
        return all.stream().anyMatch(master -> master.description().unfinished());
    }
}
