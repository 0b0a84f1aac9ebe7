package io.clusterjar.edge.internal.machine;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.settings.NodeSettings;
import io.clusterjar.runtime.FreePort;
import java.lang.System.Logger.Level;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The client port of a single machine. Unless an option names it or its address, it opens on the first request. */
public final class ClientPort {
    private ClientPort() {}

    /**
     * Completes the configuration of a single machine.
     *
     * @param defaultPassword the password if the user has set neither a port nor a login, or null for none
     */
    static void configure(NodeSettings.Resolved resolved, @Nullable String defaultPassword) {
        ServerConfig config = resolved.config();
        if (!resolved.sets(ConfigKey.BIND)) {
            Objects.requireNonNull(config.machineLink()).deferFreePort();
        }
        boolean hasPort = resolved.sets(ConfigKey.PORT) || resolved.sets(ConfigKey.TLS_PORT);
        if (defaultPassword != null && !hasPort && !hasLogin(resolved)) {
            config.set(ConfigKey.REQUIREPASS, defaultPassword);
            config.imported(config.imported().withUsers(null, "", defaultPassword));
        }
    }

    private static boolean hasLogin(NodeSettings.Resolved resolved) {
        ServerConfig config = resolved.config();
        return resolved.sets(ConfigKey.REQUIREPASS)
                || !config.users().isEmpty()
                || !config.text(ConfigKey.ACLFILE).isEmpty()
                || (config.number(ConfigKey.PORT) == 0
                        && config.text(ConfigKey.TLS_AUTH_CLIENTS).equals("yes"));
    }

    /** Returns the port of the first node, and opens it if there is none yet. Every restart then uses that port. */
    public static int open(Machine machine) {
        Server node = machine.nodes().getFirst();
        if (!node.managedNode().addresses().hasAddress()
                && machine.deployment().query(() -> assign(machine, node.managedNode()))) {
            LazyLogger.of("io.clusterjar.edge")
                    .log(Level.INFO, machine.name() + " " + node.name() + ": listens on " + node.address());
        }
        return node.clientAddress().port();
    }

    /** Returns false if another thread was first. Runs at a safepoint. */
    private static boolean assign(Machine machine, ManagedNode node) {
        if (node.addresses().hasAddress()) {
            return false;
        }
        Launcher launcher = machine.deployment().launcher();
        ConfigKey key = node.definition().config().number(ConfigKey.PORT) == 0 ? ConfigKey.TLS_PORT : ConfigKey.PORT;
        boolean isUp = node.state() != ManagedNode.State.DOWN;
        String host = node.definition().address().host();
        int port = isUp ? node.config().integer(key) : 0; // CONFIG SET may have opened one
        if (port == 0) {
            port = FreePort.reserve(launcher.runtime(), host).port();
            if (isUp) {
                node.config().set(key, port);
            }
        }
        launcher.lifecycle().assignAddress(node, new Address(host, port));
        machine.monitor().sampleNodes();
        return true;
    }
}
