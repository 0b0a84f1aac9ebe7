package io.clusterjar.engine.node;

import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.AdminTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the settings of a running edge node that its health reports. On a single machine, these are the settings that
 * a command can make although the start refuses them. Runs on the node's thread.
 */
final class UnsafeSettings {
    private UnsafeSettings() {}

    /** Describes each unsafe setting, without the name of the node. */
    static List<String> of(NodeParts parts) {
        ServerConfig config = parts.config;
        List<String> found = new ArrayList<>();
        for (AdminTable.Requirement unmet : AdminTable.unmetBy(config)) {
            found.add("needs the parameter " + unmet.key().configName() + " " + unmet.value() + ", because otherwise "
                    + unmet.risk());
        }
        if (config.edge().siteCopies() > 0) {
            return found;
        }
        if (config.edge().confirmsReplies() && parts.replication.isReplica()) {
            found.add("does not confirm its replies, because it is a replica. Send REPLICAOF NO ONE, or restart it with"
                    + " replicaOf (--replica-of)");
        }
        if (!ClientListeners.listensOnTcp(config) && !parts.listeners.isDeferred()) {
            found.add("accepts no TCP connections. Set the parameters bind and port again");
        } else if (isExposed(parts) && !requiresCertificates(config)) {
            for (User user : parts.engine.access().users().all()) {
                if (user.isEnabled() && user.isNoPass()) {
                    found.add(
                            "listens beyond loopback, but has a user without a password. Check ACL LIST, and set one");
                    break;
                }
            }
        }
        return found;
    }

    private static boolean isExposed(NodeParts parts) {
        return !parts.config.text(ConfigKey.BIND).equals(parts.config.loopbackBind())
                && parts.listeners.hosts().stream().anyMatch(host -> !new Address(host, 0).isLoopback());
    }

    private static boolean requiresCertificates(ServerConfig config) {
        return config.number(ConfigKey.PORT) == 0
                && config.text(ConfigKey.TLS_AUTH_CLIENTS).equals("yes");
    }
}
