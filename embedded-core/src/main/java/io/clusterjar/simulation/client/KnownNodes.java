package io.clusterjar.simulation.client;

import io.clusterjar.Backstage;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SlotRange;
import io.clusterjar.net.Address;
import io.clusterjar.slot.Slots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Whom a client can ask, and who serves which slot, as far as it knows. */
final class KnownNodes {
    private final RedisDeployment deployment;
    private final List<Address> nodes = new ArrayList<>();
    private final @Nullable Address[] owners = new @Nullable Address[Slots.COUNT];

    KnownNodes(RedisDeployment deployment) {
        this.deployment = deployment;
        if (deployment instanceof EmbeddedRedis redis) {
            nodes.add(new Address(redis.initialMaster().host(), redis.port())); // nobody tells it of others
        } else if (deployment instanceof EmbeddedSentinel) {
            nodes.add(addressOf(deployment.node(0))); // the sentinels tell it of others
        } else {
            deployment.nodes().forEach(node -> nodes.add(addressOf(node)));
            learnAll();
        }
    }

    private static Address addressOf(ClusterNode node) {
        return new Address(node.host(), node.port());
    }

    /** What a client asks for at its beginning: who serves which slot. */
    private void learnAll() {
        for (ClusterNode master : deployment.masters()) {
            for (SlotRange range : master.slots()) {
                Arrays.fill(owners, range.first(), range.last() + 1, addressOf(master));
            }
        }
    }

    /** Sentinels, if there are any, say who is master now; while it is down, it stays with whom they named last. */
    private void askSentinels() {
        if (deployment instanceof EmbeddedSentinel) {
            Backstage.findMasterOfSlot(deployment, 0).ifPresent(master -> nodes.set(0, addressOf(master)));
        }
    }

    /** Who serves a slot, as far as it knows; any node where it does not. */
    Address ownerOf(int slot) {
        askSentinels();
        Address owner = slot < 0 ? null : owners[slot];
        return owner == null ? nodes.get(0) : owner;
    }

    void learn(int slot, Address owner) {
        owners[slot] = owner;
    }

    /** A node's name and address, as its {@code toString} has them; the address alone of what is no node. */
    String nameOf(Address address) {
        return deployment.nodes().stream()
                .filter(node -> addressOf(node).equals(address))
                .findFirst()
                .map(ClusterNode::toString)
                .orElseGet(address::toString);
    }

    /** The next node after one in the nodes' order that is none of these; null when there is none. */
    @Nullable
    Address nextAfter(Address address, Set<Address> but) {
        askSentinels();
        int start = nodes.indexOf(address) + 1;
        for (int i = 0; i < nodes.size(); i++) {
            Address candidate = nodes.get((start + i) % nodes.size());
            if (!but.contains(candidate)) {
                return candidate;
            }
        }
        return null;
    }
}
