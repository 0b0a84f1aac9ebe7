package io.clusterjar.control.state;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ClusterNode;
import io.clusterjar.StableEndpoint;
import io.clusterjar.control.session.TopologyStrategy;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The servers of a deployment at one moment. */
record Topology(
        @JsonPropertyDescription("The name of the deployment.")
        String name,

        @JsonPropertyDescription("The kind of deployment.") TopologyStrategy.Kind kind,

        @JsonPropertyDescription("The server version of the first node for which it is known.") @Nullable
        String version,

        @JsonPropertyDescription("The addresses of the Redis nodes, for configuring a client.")
        List<String> addresses,

        @JsonPropertyDescription("Whether a node is running, and all running nodes report cluster_state:ok.")
        boolean clusterOk,

        @JsonPropertyDescription("Whether all nodes agree on the topology and all replicas have caught up. With"
                + " min-replicas-to-write, each master whose required replicas are in sync must also accept writes,"
                + " unless a fault such as a slow link is active, or the clock is frozen or slowed.")
        boolean converged,

        @JsonPropertyDescription("The cluster clock.") ClockReading clock,

        @JsonPropertyDescription("The Redis nodes in start order, then sentinels and proxies.")
        List<NodeInfo> nodes,

        @JsonPropertyDescription("The master names that the sentinels monitor.")
        List<String> masterNames,

        @JsonPropertyDescription("The primary and the reader endpoint, or the configuration endpoint, if enabled.")
        List<EndpointInfo> stableEndpoints) {

    record EndpointInfo(
            @JsonPropertyDescription("primary-endpoint, reader-endpoint or configuration-endpoint.")
            String name,

            @JsonPropertyDescription("The address, which never changes.")
            String address,

            @JsonPropertyDescription("The nodes that new connections reach now, in turn.")
            List<String> nodes) {

        static EndpointInfo of(StableEndpoint endpoint) {
            return new EndpointInfo(
                    endpoint.name(),
                    endpoint.address(),
                    endpoint.nodes().stream().map(ClusterNode::name).toList());
        }
    }

    record ClockReading(
            @JsonPropertyDescription("The cluster time.") Instant now,

            @JsonPropertyDescription("The cluster time since the start or the last reset.")
            long timeMs,

            @JsonPropertyDescription("Whether the clock is frozen.")
            boolean frozen,

            @JsonPropertyDescription("Cluster seconds per real second, ignoring a freeze.")
            double speed) {}
}
