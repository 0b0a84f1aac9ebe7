package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.config.QueueLimits;
import io.clusterjar.engine.config.ServerConfig;

/** Changes one of the edge settings of a site's node. */
final class SiteSettings {
    private SiteSettings() {}

    static void confirmReplies(ServerConfig config, boolean enabled) {
        config.edge(new EdgeSettings.Site(
                config.edge().siteCopies(), enabled, config.edge().outboxLimits()));
    }

    static void outboxLimits(ServerConfig config, QueueLimits limits) {
        config.edge(
                new EdgeSettings.Site(config.edge().siteCopies(), config.edge().confirmsReplies(), limits));
    }
}
