package io.clusterjar.engine.cluster.gossip;

import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Gives all nodes of a view new IDs, so that nodes which keep the old ones are no longer part of it. */
public final class NodeRenamer {
    private NodeRenamer() {}

    /** Also ends all handshakes and links, and drops the addresses of the nodes whose new ID is {@code givenUp}. */
    public static void renameAll(ClusterState state, UnaryOperator<String> newId, Predicate<String> givenUp) {
        for (KnownNode node : state.snapshot()) {
            if (node.inHandshake()) {
                state.remove(node);
                continue;
            }
            node.closeLinks();
            state.rename(node, newId.apply(node.id()));
            if (givenUp.test(node.id())) {
                node.clearAddress();
            }
        }
        state.defer(ClusterTodo.SAVE | ClusterTodo.FSYNC | ClusterTodo.STATE);
    }
}
