package io.clusterjar;

import static io.clusterjar.testing.OptionalProgram.IP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.SimulationResult;
import io.clusterjar.testing.Namespace;
import io.clusterjar.testing.OtherJvm;
import io.lettuce.core.RedisClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** An ordinary client with the address of a simulated node reaches no real server, and fails the test. */
@Tag("slow")
class OrdinaryClientTest {
    @Test
    void shouldReachNoServerThatListensOnAllAddresses(@TempDir Path scratch) throws IOException, InterruptedException {
        try (Namespace machine = new Namespace(scratch)) {
            machine.run(IP, "link", "set", "lo", "up");

            Namespace.Result result = machine.tryRun(
                    OtherJvm.command(
                            System.getProperty("java.home"), List.of("-XX:TieredStopAtLevel=1"), Program.class),
                    "");

            assertThat(result.exitCode()).as(result.output()).isZero();
        }
    }

    /** Runs only in a network namespace of its own. */
    static final class Program {
        private Program() {}

        static void main() throws IOException {
            try (ServerSocketChannel local = ServerSocketChannel.open().bind(new InetSocketAddress(7000))) {
                local.configureBlocking(false);
                assertFails(EmbeddedRedis.builder(), redis -> new Jedis("localhost", redis.port()).flushAll());
                EmbeddedRedisBuilder samePort = EmbeddedRedis.builder().port(7000);
                assertFails(
                        samePort,
                        redis -> new Jedis(HostAndPort.from(redis.addresses().getFirst())).flushAll());
                assertFails(samePort, redis -> {
                    try (RedisClient lettuce = RedisClient.create(redis.uri())) {
                        lettuce.connect().sync().flushall();
                    }
                });
                assertFails(
                        samePort,
                        redis -> assertThatThrownBy(() -> new Jedis(redis.uri()).flushAll())
                                .isInstanceOf(JedisException.class));

                assertThat(local.accept()).isNull();
            }
        }

        private static void assertFails(EmbeddedRedisBuilder builder, Consumer<EmbeddedRedis> test) {
            SimulationResult result = Simulation.of(builder)
                    .endsWithThreads()
                    .workload(run -> run.thread("test", () -> test.accept(run.redis())))
                    .run();

            assertThat(result.passed()).isFalse();
            assertThat(result.report()).contains("An ordinary client cannot connect", "SimulatedJedis", "the agent");
        }
    }
}
