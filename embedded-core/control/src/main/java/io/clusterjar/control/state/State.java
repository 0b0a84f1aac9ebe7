package io.clusterjar.control.state;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.fault.FaultView;
import io.clusterjar.control.session.Session;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Everything that the console shows, read at one safepoint. */
record State(
        @JsonPropertyDescription("The topology.") @JsonUnwrapped
        Topology topology,

        @JsonPropertyDescription("The active faults, oldest first.")
        List<FaultView> faults,

        @JsonPropertyDescription("The client views, and the other clients that have sent writes.")
        List<ClientActivity> clients,

        @JsonPropertyDescription("The links that have had traffic.")
        List<LinkInfo> links,

        @JsonPropertyDescription("True above 16 servers: each node then has one bus link, to *.")
        boolean busLinksAggregated,

        @JsonPropertyDescription("Whether requests are recorded. If not, acknowledged, refused and lost writes are 0.")
        boolean recording,

        @JsonPropertyDescription("The number of lost writes. After 1,000 acknowledged writes it can be up to 3s old.")
        long lostWrites,

        @JsonPropertyDescription("The cursor from which /v1/events continues after this state.")
        long cursor,

        @JsonPropertyDescription("The number of actions in the action log.")
        int actions,

        @JsonPropertyDescription("A number that increases with every reset.")
        long generation) {
    /** The endpoint of the clients that have no view. */
    private static final String DEFAULT_CLIENTS = "clients";

    static State of(Session session) {
        // The session's locks are taken first, because their other holders may be waiting for a safepoint.
        TopologyReader topology = new TopologyReader(session);
        LossCounts losses = session.state(LossCounts.class, _ -> new LossCounts(System::nanoTime));
        WriterActivity writers = session.state(WriterActivity.class, WriterActivity::new);
        int actions = session.actions().size();
        RedisDeployment deployment = session.deployment();
        return deployment.queryAtomically(() -> {
            List<ClientActivity> clients = ClientActivity.listOf(deployment, losses, writers);
            boolean aggregated = deployment.servers().size() > LinkInfo.MAX_SERVERS_WITH_BUS_LINKS;
            return new State(
                    topology.read(),
                    FaultView.of(deployment),
                    clients,
                    LinkInfo.listOf(deployment.traffic(), endpoints(deployment), aggregated),
                    aggregated,
                    deployment.recordsRequests(),
                    clients.stream().mapToLong(ClientActivity::lost).sum(),
                    deployment.timeline().cursor(),
                    actions,
                    deployment.timeline().generation());
        });
    }

    private static Set<String> endpoints(RedisDeployment deployment) {
        Set<String> names = new HashSet<>(Set.of(DEFAULT_CLIENTS));
        deployment.servers().forEach(server -> names.add(server.name()));
        deployment.clientViews().forEach(view -> names.add(view.name()));
        return names;
    }
}
