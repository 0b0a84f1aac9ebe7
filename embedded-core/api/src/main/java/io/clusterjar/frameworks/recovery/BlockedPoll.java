package io.clusterjar.frameworks.recovery;

import io.clusterjar.ClusterNode;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.node.RedisNode;
import java.util.List;
import java.util.regex.Pattern;

/** A client that waits for a stream entry with a timeout, and so expects an empty reply. */
public record BlockedPoll(ClusterNode node, long clientId) {
    private static final Pattern BLOCKED_READER = Pattern.compile("(?m)^id=(\\d+) .* flags=\\w*b.* cmd=xread");

    /**
     * Returns the polls of a stream. A real server shows neither keys nor timeouts, so all its stream readers count. An
     * external one has none, because other programs may use it.
     */
    public static List<BlockedPoll> of(byte[] key, RedisDeployment handle) {
        return handle.nodes().stream()
                .filter(node -> handle.engine() != NodeEngine.EXTERNAL && node.isRunning())
                .flatMap(node -> idsAt(node, key, handle).stream().map(id -> new BlockedPoll(node, id)))
                .toList();
    }

    private static List<Long> idsAt(ClusterNode node, byte[] key, RedisDeployment handle) {
        if (Handles.server(node).managedNode().instance() instanceof RedisNode embedded) {
            return Handles.deployment(handle)
                    .query(() -> embedded.data().polls().clientsOf(key));
        }
        return BLOCKED_READER
                .matcher(String.valueOf(Handles.server(node).administer("CLIENT", "LIST")))
                .results()
                .map(match -> Long.valueOf(match.group(1)))
                .toList();
    }

    /** Ends the poll as its timeout would. */
    public void timeOut() {
        Handles.server(node).administer("CLIENT", "UNBLOCK", String.valueOf(clientId));
    }
}
