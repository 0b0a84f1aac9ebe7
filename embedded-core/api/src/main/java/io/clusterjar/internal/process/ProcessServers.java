package io.clusterjar.internal.process;

import io.clusterjar.engine.profile.LaterRelease;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.launch.NodeDefinition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The {@code redis-server} processes that one deployment starts. */
public final class ProcessServers {
    /** Redis 7.0 reads these fields of nodes.conf as a host name. Later servers crash in SPUBLISH without them. */
    private static final String AUXILIARY_FIELDS = ",,tls-port=0,shard-id=[a-z0-9]+";

    private final Path binary;
    private boolean identified;
    private @Nullable ServerIdentity identity;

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
                (ports, config, address, _, control) -> new ProcessNode(this, number, ports, config, address, control));
    }

    /** Returns the content of a nodes.conf in the format of the executable. */
    byte[] adapt(byte[] nodesFile) {
        boolean predatesShardIds =
                identity().filter(server -> server.version().startsWith("7.0.")).isPresent();
        return predatesShardIds ? Bytes.latin1(Bytes.text(nodesFile).replaceAll(AUXILIARY_FIELDS, "")) : nodesFile;
    }

    /** Returns true if a cluster node refuses to start with a bus that has no TLS, unless a directive allows it. */
    boolean protectsBus() {
        return identity()
                .filter(server -> server.isAtLeast(LaterRelease.REDIS_8_12))
                .isPresent();
    }

    /** Asks the executable for its version, once. */
    private Optional<ServerIdentity> identity() {
        if (!identified) {
            try {
                identity = ServerIdentity.ofExecutable(binary).orElse(null);
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
            identified = true;
        }
        return Optional.ofNullable(identity);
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
