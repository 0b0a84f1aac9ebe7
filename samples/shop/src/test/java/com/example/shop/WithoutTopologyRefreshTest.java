package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** A failover with a Lettuce client whose topology refresh is disabled. */
@ShopTest
@Tag("slow")
class WithoutTopologyRefreshTest {
    private static final String KEY = Carts.key("alice");

    @TestConfiguration
    static class ByHand {
        @Bean
        LettuceConnectionFactory connections(@Value("${spring.data.redis.cluster.nodes}") List<String> nodes) {
            ClusterTopologyRefreshOptions.Builder refresh = ClusterTopologyRefreshOptions.builder();
            // This is the default in Lettuce 6 (Spring Boot 3.5). Lettuce 7 needs it set explicitly.
            if (!refresh.build().getAdaptiveRefreshTriggers().isEmpty()) {
                refresh.disableAllAdaptiveRefreshTriggers();
            }
            return new LettuceConnectionFactory(
                    new RedisClusterConfiguration(nodes),
                    LettuceClientConfiguration.builder()
                            .commandTimeout(Duration.ofMillis(500))
                            .clientOptions(ClusterClientOptions.builder()
                                    .topologyRefreshOptions(refresh.build())
                                    .build())
                            .build());
        }
    }

    @Autowired
    Carts carts;

    @Autowired
    EmbeddedCluster cluster;

    @Autowired
    LettuceConnectionFactory connections;

    @Test
    void shouldGoOnAskingTheDeadMaster() {
        cluster.await().untilAsserted(() -> carts.put("alice", "book", 1)); // a busy machine can exceed 500ms
        cluster.await().replicated();
        ClusterNode master = cluster.masterOf(KEY);
        master.crash();
        ClusterNode elected = cluster.await().fastForward().masterOf(KEY).isNot(master);

        // The cluster is healthy and has the cart, but the shop cannot read it.
        assertThat(elected.execute("HGET", KEY, "book")).isEqualTo("1");
        assertThatThrownBy(() -> carts.of("alice")).isInstanceOf(DataAccessException.class);
        // The client still uses the topology that it loaded at startup.
        RedisClusterClient lettuce = (RedisClusterClient) connections.getRequiredNativeClient();
        assertThat(portOfMaster(lettuce)).isEqualTo(master.port());

        lettuce.refreshPartitions(); // periodic refresh does this in the other tests
        assertThat(portOfMaster(lettuce)).isEqualTo(elected.port());
        cluster.await().untilAsserted(() -> assertThat(carts.of("alice")).isEqualTo(Map.of("book", 1)));
    }

    private static int portOfMaster(RedisClusterClient lettuce) {
        return lettuce.getPartitions()
                .getMasterBySlot(EmbeddedCluster.slotOf(KEY))
                .getUri()
                .getPort();
    }
}
