package io.clusterjar.internal.launch;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.port.net.Address;
import java.util.List;

/**
 * A standalone node whose {@code replicaof} decides its role at every start, as in Redis. Its directory has the format
 * of {@code standalone}.
 */
public record ConfiguredRoleLayout(StandaloneLayout standalone) implements DeploymentLayout {
    @Override
    public void form(List<ManagedNode> nodes) {
        for (ManagedNode node : nodes) {
            String master = node.definition().config().text(ConfigKey.REPLICAOF);
            int space = master.lastIndexOf(' ');
            node.replicateFrom(
                    master.isEmpty()
                            ? null
                            : new Address(master.substring(0, space), Integer.parseInt(master.substring(space + 1))));
        }
    }

    @Override
    public void requireCompatible(DeploymentRecord previous) {
        standalone.requireCompatible(previous);
    }

    @Override
    public String description() {
        return standalone.description();
    }

    @Override
    public boolean persistsRoles() {
        return true;
    }
}
