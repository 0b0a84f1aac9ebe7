/**
 * The Redis server, Sentinel and the proxies as single-threaded state machines. They reach time, randomness, the
 * network, disks and memory only through {@code io.clusterjar.engine.port}. This module has no public API.
 */
// Qualified exports name modules that are built later. Agrona is an automatic module.
@SuppressWarnings({"module", "requires-automatic"})
module io.clusterjar.engine {
    requires io.clusterjar.lua;
    requires org.agrona;
    requires static org.jspecify;
    requires static org.snakeyaml.engine; // only to read nutcracker.yml

    exports io.clusterjar.engine.acl to
            io.clusterjar.core;
    exports io.clusterjar.engine.client to
            io.clusterjar.core,
            io.clusterjar.edge;
    exports io.clusterjar.engine.cluster to
            io.clusterjar.core,
            io.clusterjar.server;
    exports io.clusterjar.engine.cluster.election to
            io.clusterjar.core,
            io.clusterjar.server;
    exports io.clusterjar.engine.cluster.gossip to
            io.clusterjar.core,
            io.clusterjar.server;
    exports io.clusterjar.engine.cluster.migration to
            io.clusterjar.core;
    exports io.clusterjar.engine.command to
            io.clusterjar.bloom,
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.json,
            io.clusterjar.search,
            io.clusterjar.timeseries,
            io.clusterjar.vectorset;
    exports io.clusterjar.engine.command.geo to
            io.clusterjar.search;
    exports io.clusterjar.engine.config to
            io.clusterjar.bloom,
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.json,
            io.clusterjar.runtime,
            io.clusterjar.search,
            io.clusterjar.server,
            io.clusterjar.timeseries,
            io.clusterjar.vectorset;
    exports io.clusterjar.engine.core to
            io.clusterjar.core,
            io.clusterjar.server;
    exports io.clusterjar.engine.fixture to
            io.clusterjar.core,
            io.clusterjar.edge;
    exports io.clusterjar.engine.intercept to
            io.clusterjar.core;
    exports io.clusterjar.engine.module to
            io.clusterjar.bloom,
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.json,
            io.clusterjar.search,
            io.clusterjar.server,
            io.clusterjar.timeseries,
            io.clusterjar.vectorset;
    exports io.clusterjar.engine.node to
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.server;
    exports io.clusterjar.engine.persistence.aof to
            io.clusterjar.core;
    exports io.clusterjar.engine.persistence.rdb to
            io.clusterjar.core,
            io.clusterjar.edge;
    exports io.clusterjar.engine.port.disk to
            io.clusterjar.chronicle,
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.runtime,
            io.clusterjar.server;
    exports io.clusterjar.engine.port.memory to
            io.clusterjar.bloom,
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.json,
            io.clusterjar.runtime,
            io.clusterjar.search,
            io.clusterjar.timeseries,
            io.clusterjar.vectorset;
    exports io.clusterjar.engine.port.net to
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.runtime,
            io.clusterjar.server;
    exports io.clusterjar.engine.site to
            io.clusterjar.edge;
    exports io.clusterjar.engine.site.backup to
            io.clusterjar.edge;
    exports io.clusterjar.engine.site.election to
            io.clusterjar.edge;
    exports io.clusterjar.engine.site.events to
            io.clusterjar.edge;
    exports io.clusterjar.engine.site.request to
            io.clusterjar.edge;
    exports io.clusterjar.engine.site.rules to
            io.clusterjar.edge;
    exports io.clusterjar.engine.site.slots to
            io.clusterjar.edge;
    exports io.clusterjar.engine.port.time to
            io.clusterjar.bloom,
            io.clusterjar.control,
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.json,
            io.clusterjar.junit5,
            io.clusterjar.runtime,
            io.clusterjar.search,
            io.clusterjar.timeseries,
            io.clusterjar.vectorset;
    exports io.clusterjar.engine.profile to
            io.clusterjar.bloom,
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.json,
            io.clusterjar.search,
            io.clusterjar.server,
            io.clusterjar.timeseries,
            io.clusterjar.vectorset;
    exports io.clusterjar.engine.protocol to
            io.clusterjar.bloom,
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.json,
            io.clusterjar.search,
            io.clusterjar.timeseries,
            io.clusterjar.vectorset;
    exports io.clusterjar.engine.proxy.predixy to
            io.clusterjar.core;
    exports io.clusterjar.engine.proxy.twemproxy to
            io.clusterjar.core;
    exports io.clusterjar.engine.recording to
            io.clusterjar.core;
    exports io.clusterjar.engine.sentinel to
            io.clusterjar.core,
            io.clusterjar.runtime,
            io.clusterjar.server;
    exports io.clusterjar.engine.sentinel.monitor to
            io.clusterjar.core,
            io.clusterjar.runtime,
            io.clusterjar.server;
    exports io.clusterjar.engine.slot to
            io.clusterjar.bloom,
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.search,
            io.clusterjar.timeseries;
    exports io.clusterjar.engine.store to
            io.clusterjar.bloom,
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.json,
            io.clusterjar.search,
            io.clusterjar.timeseries,
            io.clusterjar.vectorset;
    exports io.clusterjar.engine.util to
            io.clusterjar.bloom,
            io.clusterjar.chronicle,
            io.clusterjar.control,
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.json,
            io.clusterjar.runtime,
            io.clusterjar.search,
            io.clusterjar.server,
            io.clusterjar.timeseries,
            io.clusterjar.vectorset;

    uses io.clusterjar.engine.module.ServerModule;
}
