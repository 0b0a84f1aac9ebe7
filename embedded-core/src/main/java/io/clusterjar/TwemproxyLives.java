package io.clusterjar;

import io.clusterjar.config.ServerConfig;
import io.clusterjar.launch.Place;
import io.clusterjar.launch.ResidentTrace;
import io.clusterjar.net.Address;
import io.clusterjar.node.NodeLife;
import io.clusterjar.node.NodePorts;
import io.clusterjar.node.Resident;
import io.clusterjar.proxy.twemproxy.Nutcracker;
import io.clusterjar.proxy.twemproxy.PoolConfig;
import java.util.ArrayList;
import java.util.List;

/** Creates each incarnation of a twemproxy on the ports chosen for the first. Called at safepoints. */
final class TwemproxyLives implements Place.Maker {
    private final String name;
    private List<PoolConfig> pools;
    private Address stats;

    TwemproxyLives(String name, List<PoolConfig> pools, Address stats) {
        this.name = name;
        this.pools = pools;
        this.stats = stats;
    }

    @Override
    public Resident make(NodePorts ports, ServerConfig config, Address address, ResidentTrace trace, NodeLife life) {
        Nutcracker born = new Nutcracker(ports, name, pools, stats);
        List<PoolConfig> same = new ArrayList<>();
        for (PoolConfig pool : pools) {
            same.add(pool.at(born.doors().getOrDefault(pool.name(), pool.listen())));
        }
        pools = same;
        stats = born.statsAddress();
        return born;
    }
}
