package io.clusterjar.internal.launch;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import java.util.List;

/** The running masters that sentinels monitor, captured before a reset. */
record MastersBeforeReset(List<ManagedNode> masters) {
    static MastersBeforeReset of(List<ManagedNode> nodes) {
        boolean monitored = nodes.stream().anyMatch(node -> node.kind() == NodeDefinition.Kind.SENTINEL);
        return new MastersBeforeReset(nodes.stream()
                .filter(node -> monitored && node.kind() != NodeDefinition.Kind.SENTINEL && !node.isDown())
                .filter(node -> node.status().master())
                .toList());
    }

    /**
     * Disconnects the clients of masters that the reset has demoted, as Sentinel does. Otherwise they would keep
     * writing to a replica instead of querying the sentinels again.
     */
    void disconnectClientsOfDemoted() {
        for (ManagedNode node : masters) {
            if (!node.startRole().isMaster()) {
                for (String type : List.of("normal", "pubsub")) {
                    var _ = node.dataNode()
                            .executeAsAdmin(Args.of(
                                    Bytes.latin1("CLIENT"),
                                    Bytes.latin1("KILL"),
                                    Bytes.latin1("TYPE"),
                                    Bytes.latin1(type)));
                }
            }
        }
    }
}
