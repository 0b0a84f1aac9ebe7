package io.clusterjar.readme;

import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientOptionsBuilderCustomizer;
import org.springframework.context.annotation.Bean;

/** The bean of the manual's page on client configuration. Not a component, or {@link CartApplication} would scan it. */
final class OwnClientsBeans {
    @Bean
    LettuceClientOptionsBuilderCustomizer dropReplacedMasters() {
        return builder -> {
            if (builder instanceof ClusterClientOptions.Builder cluster) {
                cluster.nodeFilter(node -> !node.is(RedisClusterNode.NodeFlag.FAIL)
                        || !node.getSlots().isEmpty());
            }
        };
    }
}
