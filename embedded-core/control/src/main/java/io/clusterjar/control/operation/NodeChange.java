package io.clusterjar.control.operation;

import io.clusterjar.ClusterNode;
import io.clusterjar.ProxyNode;
import io.clusterjar.ServerNode;
import io.clusterjar.ServerVersion;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Quoting;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A change of one node. */
record NodeChange(Verb verb, ServerNode node, @Nullable ServerVersion version) implements Operation {
    enum Verb {
        RESTART,
        RESTART_WITHOUT_DATA,
        RESUME,
        STOP,
        REMOVE
    }

    @Override
    public Forms render() {
        String name = node.name();
        if (version != null) {
            return new Forms(
                    "Restart " + name + " as " + version.id(),
                    Quoting.cli("restart", name, "--server-version", version.id()),
                    Code.of("$.restartAs($);", node, version));
        }
        return switch (verb) {
            case RESTART -> new Forms("Restart " + name, Quoting.cli("restart", name), Code.of("$.restart();", node));
            case RESTART_WITHOUT_DATA ->
                new Forms(
                        "Restart " + name + " without data",
                        Quoting.cli("restart", name, "--without-data"),
                        Code.of("$.restartWithoutData();", node));
            case RESUME -> new Forms("Resume " + name, Quoting.cli("resume", name), Code.of("$.resume();", node));
            case STOP -> new Forms("Stop " + name, Quoting.cli("stop", name), Code.of("$.stop();", node));
            case REMOVE ->
                new Forms(
                        "Remove " + name,
                        Quoting.cli("api", "DELETE", "/v1/nodes/" + name),
                        node instanceof ProxyNode
                                ? Code.of("(($) $).close();", ProxyNode.class, node)
                                : Code.of("#.removeNode($);", node));
        };
    }

    @Override
    public Set<Trait> traits() {
        return verb == Verb.REMOVE && node instanceof ClusterNode ? Set.of(Trait.CHANGES_TOPOLOGY) : Set.of();
    }
}
