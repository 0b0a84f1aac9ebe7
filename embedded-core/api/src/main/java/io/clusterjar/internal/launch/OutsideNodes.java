package io.clusterjar.internal.launch;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodeFlag;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.Slots;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Inspects the real servers and nodes of other deployments that hold a part of the data. Used at a safepoint. */
public final class OutsideNodes {
    private OutsideNodes() {}

    /** Returns a master outside the deployment that owns or imports slots, or that a node replicates. */
    public static Optional<Address> findMaster(Launcher launcher) {
        List<ManagedNode> nodes = launcher.nodes().stream()
                .filter(node -> node.kind() != NodeDefinition.Kind.SENTINEL)
                .toList();
        return nodes.stream()
                .filter(node -> !node.isDown())
                .flatMap(node -> Stream.concat(foreignMaster(node, nodes), slotOwners(launcher, node, nodes)))
                .filter(address -> address.port() != 0) // the former identity of a node that has lost its files
                .filter(address -> nodes.stream()
                        .noneMatch(
                                node -> node.isAt(address) || node.addresses().wasAt(address)))
                .findFirst();
    }

    /** Returns true if all outside cluster replicas of running masters have caught up, other than suspected ones. */
    public static boolean areReplicasCaughtUp(Launcher launcher) {
        if (!launcher.hasOpenBus()) {
            return true;
        }
        List<String> ids =
                launcher.nodes().stream().map(own -> own.status().id()).toList();
        return launcher.nodes().stream()
                .filter(node -> node.kind() == NodeDefinition.Kind.REDIS && node.state() == ManagedNode.State.RUNNING)
                .allMatch(node -> areReplicasCaughtUp(node.redisNode(), ids));
    }

    private static boolean areReplicasCaughtUp(RedisNode master, List<String> localIds) {
        List<KnownNode> known = master.cluster().state().myself().replicas().stream()
                .filter(peer -> !localIds.contains(peer.id()) && peer.anyPort() != 0)
                .toList();
        long suspected = known.stream()
                .filter(peer -> peer.hasFlag(NodeFlag.PFAIL | NodeFlag.FAIL))
                .count();
        int linked = master.inspector().externalReplicas(); // a new replica connects before gossip reports its role
        return master.inspector().externalReplicas(master.view().offset())
                >= Math.max(known.size(), linked) - suspected;
    }

    private static Stream<Address> foreignMaster(ManagedNode node, List<ManagedNode> nodes) {
        NodeStatus status = node.status();
        boolean foreign = status.linkUp()
                && nodes.stream()
                        .noneMatch(other -> other.replicationId().equals(node.replicationId())
                                && other.status().master());
        return foreign && !isClusterNode(node) ? status.masterAddress().stream() : Stream.empty();
    }

    private static boolean isClusterNode(ManagedNode node) {
        return node.initialParameter(ConfigKey.CLUSTER_ENABLED.configName()).equals("yes");
    }

    private static Stream<Address> slotOwners(Launcher launcher, ManagedNode node, List<ManagedNode> nodes) {
        if (node.kind() == NodeDefinition.Kind.PROCESS && isClusterNode(node)) {
            return IntStream.range(0, Slots.COUNT)
                    .mapToObj(node::ownerOf)
                    .flatMap(Optional::stream)
                    .distinct();
        }
        if (!launcher.hasOpenBus() || node.kind() != NodeDefinition.Kind.REDIS) {
            return Stream.empty();
        }
        ClusterState state = node.redisNode().cluster().state();
        List<KnownNode> owners = new ArrayList<>(
                state.nodes().stream().filter(peer -> !peer.slots().isEmpty()).toList());
        state.openSlots()
                .forEach(slot -> Optional.ofNullable(state.migratingTo(slot)).ifPresent(owners::add));
        List<String> ids = nodes.stream().map(own -> own.status().id()).toList();
        return owners.stream()
                .filter(peer -> !ids.contains(peer.id()))
                .map(peer -> new Address(peer.ip(), peer.anyPort()));
    }
}
