package io.clusterjar.engine.node;

import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.core.CoreOptions;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.aof.checked.CheckedFormat;
import io.clusterjar.engine.port.disk.Disk;

/** Translates the {@link EdgeSettings} of a node for the components that do not know them. */
final class EdgeRules {
    private EdgeRules() {}

    static CoreOptions coreOptions(EdgeSettings edge) {
        boolean inSite = edge.siteCopies() > 0;
        return new CoreOptions(
                true,
                true,
                edge.confirmsReplies(),
                true,
                inSite,
                inSite ? CoreOptions.FailedWrites.RESYNC : CoreOptions.FailedWrites.STOP);
    }

    static CheckedFormat aofFormat(EdgeSettings edge, NodeEnvironment env, Disk disk) {
        CheckedFormat.Role alone =
                edge.confirmsReplies() ? CheckedFormat.Role.CONFIRMING : CheckedFormat.Role.UNCONFIRMED;
        return new CheckedFormat(
                env, disk, edge.siteCopies() > 0 ? CheckedFormat.Role.COPY : alone, edge.confirmsReplies());
    }
}
