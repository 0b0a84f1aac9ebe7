package io.clusterjar.edge.internal.cluster;

import io.clusterjar.ClusterNode;
import io.clusterjar.engine.persistence.rdb.RdbSpool;
import io.clusterjar.runtime.virtualnet.Endpoints;
import io.clusterjar.runtime.virtualnet.LinkRule;
import io.clusterjar.runtime.virtualnet.Links;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Faults of one machine that stop its data, but not its short requests. Each returns the action that heals it. */
final class DataPathFaults {
    static final int MTU_BYTES = 1400;

    /** Enough for a snapshot that needs the disk. */
    static final int SPILLING_BYTES = RdbSpool.MAX_IN_MEMORY_BYTES + 100_000;

    private DataPathFaults() {}

    /** Stops each connection to another machine at its first large segment. */
    static Runnable dropLargePackets(SimulatedSite site, int machine) {
        site.note("the links of " + machine + " drop large packets");
        Map<Boolean, List<String>> inside = site.cluster.nodes().stream()
                .collect(Collectors.partitioningBy(
                        node -> site.machineOf(node) == machine,
                        Collectors.mapping(ClusterNode::name, Collectors.toList())));
        LinkRule rule = (lengthBytes, nowNs) -> lengthBytes > MTU_BYTES ? TimeUnit.DAYS.toNanos(1) : 0;
        Links links = Links.between(Endpoints.of(inside.get(true)), Endpoints.of(inside.get(false)));
        return site.runtime.network().apply(links, (link, random, nowNs) -> rule)::close;
    }

    static Runnable leaveNoSpaceForSnapshots(SimulatedSite site, int machine) {
        site.note("the disk of " + machine + " has no space for a snapshot");
        site.servers(machine).forEach(server -> server.managedNode().disk().setFullFor("temp-sync-"));
        return () -> site.servers(machine)
                .forEach(server -> server.managedNode().disk().setFullFor(null));
    }

    /** Returns a value that an RDB cannot compress. */
    static String noise(int lengthBytes) {
        byte[] bytes = new byte[lengthBytes];
        new Random(1).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes).substring(0, lengthBytes);
    }
}
