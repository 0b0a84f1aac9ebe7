package io.clusterjar.control.state;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.ClientView;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.WriteCounts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One client of a {@link State}: a client view, or a client whose writes the nodes have recorded. */
record ClientActivity(
        @JsonPropertyDescription("The name of the view, or else the CLIENT SETNAME, or else a label such as clients.")
        String name,

        @JsonPropertyDescription("Whether it is a client view, which faults can target.")
        boolean view,

        @JsonPropertyDescription("A view, a deleted view, this API's commands, or a client that connects directly.")
        Origin origin,

        @JsonPropertyDescription("The server on whose side of the network the view is.") @Nullable
        String placedWith,

        @JsonPropertyDescription("Writes whose successful reply reached the client, including lost ones.")
        long acknowledged,

        @JsonPropertyDescription("Writes that were answered with an error other than a redirect.")
        long refused,

        @JsonPropertyDescription("Writes without a reply.") long unknown,

        @JsonPropertyDescription("Acknowledged writes that were discarded. See lostWrites of the state.")
        long lost,

        @JsonPropertyDescription("Whether the built-in writer of this client is running.")
        boolean writing) {
    enum Origin {
        VIEW,
        DELETED,
        COMMANDS,
        DIRECT
    }

    /** Lists the views, oldest first, and then the other clients. Called at a safepoint. */
    static List<ClientActivity> listOf(RedisDeployment deployment, LossCounts losses, WriterActivity writers) {
        Map<String, WriteCounts> writes = new LinkedHashMap<>();
        if (deployment.recordsRequests()) {
            deployment.writeCounts().forEach(counts -> writes.put(counts.client(), counts));
        }
        Map<String, Long> lost = losses.byClient(
                deployment,
                writes.values().stream().mapToLong(WriteCounts::acknowledged).sum());
        List<ClientActivity> clients = new ArrayList<>();
        for (ClientView view : deployment.clientViews()) {
            if (!view.name().equals(WriterActivity.COMMAND_VIEW)) {
                clients.add(of(view.name(), Origin.VIEW, view, writes.remove(view.name()), lost, writers));
            }
        }
        for (String name : writers.deleted()) {
            boolean reused = clients.stream().anyMatch(client -> client.name.equals(name));
            if (!reused && (writes.containsKey(name) || writers.unknown(name) > 0)) {
                clients.add(of(name, Origin.DELETED, null, writes.remove(name), lost, writers));
            }
        }
        writes.forEach((name, counts) -> {
            Origin origin = name.equals(WriterActivity.COMMAND_VIEW) ? Origin.COMMANDS : Origin.DIRECT;
            clients.add(of(name, origin, null, counts, lost, writers));
        });
        return clients;
    }

    private static ClientActivity of(
            String name,
            Origin origin,
            @Nullable ClientView view,
            @Nullable WriteCounts counts,
            Map<String, Long> lost,
            WriterActivity writers) {
        return new ClientActivity(
                name,
                view != null,
                origin,
                view == null ? null : view.placedWith().map(ServerNode::name).orElse(null),
                counts == null ? 0 : counts.acknowledged(),
                counts == null ? 0 : counts.refused(),
                // Both include a write that was executed and whose reply was lost.
                Math.max(counts == null ? 0 : counts.unanswered(), writers.unknown(name)),
                lost.getOrDefault(name, 0L),
                writers.isWriting(name));
    }
}
