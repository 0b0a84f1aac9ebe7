package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.clusterjar.BlockingCall;
import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Injects clocks and Lettuce clients that follow cluster time. */
@RedisCluster(masters = 3, replicas = 1)
class OnClusterClockTest {
    private static final int MAX_ATTEMPTS = 4;

    private final AtomicInteger attempts = new AtomicInteger();

    private String getWithRetries(StatefulRedisClusterConnection<String, String> lettuce, String key) {
        while (true) {
            attempts.incrementAndGet();
            try {
                return lettuce.sync().get(key);
            } catch (RedisCommandTimeoutException e) {
                if (attempts.get() == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    @Test
    void shouldGiveUpAfterFourAttempts(
            EmbeddedCluster cluster,
            @View("app") ClientView app,
            @View("app") @OnClusterClock StatefulRedisClusterConnection<String, String> lettuce) {
        lettuce.sync().set("cart:42", "book");
        cluster.network().isolate(app);

        BlockingCall<String> call = cluster.await().inBackground(() -> getWithRetries(lettuce, "cart:42"));
        cluster.clock().advance(Duration.ofSeconds(150));
        assertEquals(3, attempts.get());

        cluster.clock().advance(Duration.ofSeconds(90));
        assertThrows(RedisCommandTimeoutException.class, call::result);
        assertEquals(4, attempts.get());
    }

    @Tag("slow")
    @Test
    void shouldTimeOutBeforeTheFailoverWhenOneAdvanceCoversBoth(
            EmbeddedCluster cluster,
            @Master("k") ClusterNode master,
            @Replica("k") ClusterNode replica,
            @OnClusterClock StatefulRedisClusterConnection<String, String> lettuce) {
        cluster.clock().freeze();
        CompletableFuture<Boolean> timedOutFirst = lettuce.async()
                .blpop(0, "k")
                .handle((value, failure) -> failure instanceof RedisCommandTimeoutException && !replica.isMaster())
                .toCompletableFuture();
        cluster.clock().advance(Duration.ofSeconds(50));
        master.pause();

        cluster.clock().advance(Duration.ofSeconds(60));

        assertThat(timedOutFirst).isCompletedWithValue(true);
        assertThat(replica.isMaster()).isTrue();
    }

    @Test
    @ExtendWith(SystemClocks.class)
    void shouldInjectOnlyAnnotatedClocks(EmbeddedCluster cluster, @OnClusterClock Clock clock, Clock other) {
        Instant start = clock.instant();

        cluster.clock().advance(Duration.ofSeconds(30));

        assertThat(clock.instant()).isAfterOrEqualTo(start.plusSeconds(30));
        assertThat(other).isEqualTo(Clock.systemUTC());
    }

    static final class SystemClocks implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Clock.class && !parameter.isAnnotated(OnClusterClock.class);
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return Clock.systemUTC();
        }
    }
}
