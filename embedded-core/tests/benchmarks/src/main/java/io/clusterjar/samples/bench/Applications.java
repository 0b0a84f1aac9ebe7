package io.clusterjar.samples.bench;

import io.clusterjar.agent.Application;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.InstanceDownException;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.simulation.Run;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.redisson.Redisson;
import org.redisson.api.RBucket;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/** The applications of {@link ApplicationScenario}. The clients have default settings, except as stated here. */
final class Applications {
    /** Lettuce's command timeout, which equals the default of Jedis. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);
    /** The period of Lettuce's topology refresh. */
    static final Duration REFRESH = Duration.ofSeconds(10);
    /** The probe of a request that succeeded. */
    static final String SERVED = "served";

    private Applications() {}

    /** The work of each application. */
    interface Service {
        void setAndGet(String key);
    }

    /** Sends one request per second. */
    static final class Requests implements Scenario {
        @Override
        public void run(Instances apps) {
            Run run = apps.run();
            for (int i = 0; !run.isOver(); i++) {
                Instance app = apps.any();
                String key = "key" + i;
                try {
                    app.execute(() -> app.bean(Service.class).setAndGet(key));
                    run.reached(SERVED);
                } catch (InstanceDownException
                        | JedisException
                        | RedisException
                        | org.redisson.client.RedisException
                        | DataAccessException _) {
                    run.reached("refused");
                }
                run.sleep(Duration.ofSeconds(1));
            }
        }
    }

    static final class WithJedis implements Application, Service {
        private redis.clients.jedis.@Nullable RedisClusterClient jedis;

        @Override
        public void start(Instance instance) {
            List<HostAndPort> nodes =
                    instance.redis().nodes().stream().map(HostAndPort::from).toList();
            jedis = redis.clients.jedis.RedisClusterClient.create(new LinkedHashSet<>(nodes));
        }

        @Override
        public void setAndGet(String key) {
            Objects.requireNonNull(jedis).set(key, "value");
            jedis.get(key);
        }
    }

    static final class WithLettuce implements Application, Service {
        private @Nullable RedisAdvancedClusterCommands<String, String> commands;

        @Override
        public void start(Instance instance) {
            RedisClusterClient client = RedisClusterClient.create(instance.redis().nodes().stream()
                    .map(node -> RedisURI.create("redis://" + node + "?timeout=" + TIMEOUT.toSeconds() + "s"))
                    .toList());
            client.setOptions(ClusterClientOptions.builder()
                    .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                            .enablePeriodicRefresh(REFRESH)
                            .build())
                    .build());
            commands = client.connect().sync();
        }

        @Override
        public void setAndGet(String key) {
            Objects.requireNonNull(commands).set(key, "value");
            commands.get(key);
        }
    }

    static final class WithRedisson implements Application, Service {
        private @Nullable RedissonClient redisson;

        @Override
        public void start(Instance instance) {
            Config config = new Config();
            instance.redis().nodes().forEach(node -> config.useClusterServers().addNodeAddress("redis://" + node));
            redisson = Redisson.create(config);
        }

        @Override
        public void setAndGet(String key) {
            RBucket<String> bucket = Objects.requireNonNull(redisson).getBucket(key, StringCodec.INSTANCE);
            bucket.set("value");
            bucket.get();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class WithSpringBoot {
        @Bean
        Service service(StringRedisTemplate redis) {
            return key -> {
                redis.opsForValue().set(key, "value");
                redis.opsForValue().get(key);
            };
        }
    }
}
