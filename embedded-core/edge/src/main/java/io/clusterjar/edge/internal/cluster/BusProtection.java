package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.machine.BindAddresses;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.LaterDirective;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import java.util.stream.Collectors;

/** Refuses a cluster bus that accepts any peer. The bus has no password, and a peer can take over every slot. */
final class BusProtection {
    private static final String WAY_OUT = " If a firewall lets only the site's machines reach the bus ports (client"
            + " port + 10000), or to upgrade a running site in turn, set config(\"" + LaterDirective.BUS_PROTECTION
            + "\", \"no\")";

    private BusProtection() {}

    static void require(ServerConfig config, ClusterSettings cluster) {
        String bind = config.text(ConfigKey.BIND);
        boolean usesTls = config.flag(ConfigKey.TLS_CLUSTER);
        if ((usesTls && !config.text(ConfigKey.TLS_AUTH_CLIENTS).equals("no"))
                || LaterDirective.allowsOpenBus(config)
                || !BindAddresses.areExposed(bind)) {
            return;
        }
        String remedy = usesTls
                ? "Change tls-auth-clients from no to optional, which requires certificates on the bus only."
                : "Create certificates once with `clusterjar edge certificates " + certifiedNames(cluster)
                        + " --client admin`. Copy each machine's directory from certificates/machines to it as tls,"
                        + " and start it with tls(Path.of(\"tls\")).";
        throw new IllegalArgumentException("bind=" + bind + " opens the cluster bus to other hosts, and any of them"
                + " could delete the site's data, because a password does not protect the bus. " + remedy + WAY_OUT);
    }

    private static String certifiedNames(ClusterSettings cluster) {
        if (cluster.machines() > cluster.peers().size()) {
            String service = cluster.peers().getFirst().host();
            return "\"" + service + ",*." + service + "\"";
        }
        return cluster.peers().stream().map(Address::host).distinct().collect(Collectors.joining(" "));
    }
}
