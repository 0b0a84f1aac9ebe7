package io.clusterjar.internal.process;

import io.clusterjar.internal.launch.NodeDefinition;
import java.nio.file.Path;

/** The {@code redis-server} processes that one deployment starts. */
public final class ProcessServers {
    private final Path binary;
    private final ControlUser controlUser = new ControlUser();
    private int nodes;
    /** Incremented on all traffic, to invalidate cached server states. */
    private long traffic;

    /** Uses {@code binary}, which must be {@code redis-server} 7.0 or later, or {@code valkey-server}. */
    public ProcessServers(Path binary) {
        this.binary = binary;
    }

    /** Returns a copy of the definition that is backed by a process. */
    public NodeDefinition asProcess(NodeDefinition planned) {
        int number = ++nodes;
        return planned.withKind(
                NodeDefinition.Kind.PROCESS,
                (ports, config, address, trace, control) ->
                        new ProcessNode(this, number, ports, config, address, control));
    }

    void onTraffic() {
        traffic++;
    }

    long traffic() {
        return traffic;
    }

    ControlUser controlUser() {
        return controlUser;
    }

    Path binary() {
        return binary;
    }
}
