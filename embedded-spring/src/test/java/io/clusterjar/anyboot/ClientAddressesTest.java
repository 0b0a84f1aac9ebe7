package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.clusterjar.frameworks.ClientAddresses;
import io.clusterjar.frameworks.SeedAddress;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.redisson.config.Config;
import org.redisson.spring.data.connection.RedissonConnectionFactory;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisSocketConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** The clients are never started. */
class ClientAddressesTest {
    static class HidesAField extends LettuceConnectionFactory {
        final String configuration = "the application's own";

        HidesAField() {
            super("a", 1);
        }
    }

    static Stream<Arguments> clients() {
        RedisStaticMasterReplicaConfiguration group = new RedisStaticMasterReplicaConfiguration("a", 1);
        group.addNode("b", 2);
        RedisStandaloneConfiguration disabled = new RedisStandaloneConfiguration();
        disabled.setPort(-1);
        return Stream.of(
                arguments(new LettuceConnectionFactory(), "localhost:6379"),
                arguments(new HidesAField(), "a:1"),
                arguments(new LettuceConnectionFactory(group), "a:1 b:2"),
                arguments(new LettuceConnectionFactory(new RedisSocketConfiguration("a.sock")), "a.sock:0"),
                arguments(new LettuceConnectionFactory(disabled), ""),
                arguments(new JedisConnectionFactory(new RedisStandaloneConfiguration("a", 1)) {}, "a:1"),
                arguments(new JedisConnectionFactory(new RedisClusterConfiguration().clusterNode("a", 1)), "a:1"),
                arguments(new JedisConnectionFactory(new RedisSentinelConfiguration().sentinel("a", 1)), "a:1"),
                arguments(redisson(it -> it.useSingleServer().setAddress("rediss://user:p@ss@[::1]:1/3")), "::1:1"),
                arguments(redisson(it -> it.useSingleServer().setAddress("redis://user:secret@a")), "redis://a:0"),
                arguments(redisson(it -> it.useClusterServers().addNodeAddress("redis://a:1")), "a:1"),
                arguments(redisson(it -> it.useSentinelServers().addSentinelAddress("redis://a:1")), "a:1"),
                arguments(redisson(it -> it.useReplicatedServers().addNodeAddress("redis://a:1")), "a:1"),
                arguments(
                        redisson(it -> it.useMasterSlaveServers()
                                .setMasterAddress("redis://a:1")
                                .addSlaveAddress("redis://b:2")),
                        "a:1 b:2"),
                arguments("not a client", ""));
    }

    private static RedissonConnectionFactory redisson(Consumer<Config> servers) {
        Config config = new Config();
        servers.accept(config);
        return new RedissonConnectionFactory(config);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("clients")
    void shouldReadEveryKindOfConfiguration(Object client, String addresses) {
        assertThat(SeedAddress.join(" ", ClientAddresses.of(client))).isEqualTo(addresses);
    }
}
