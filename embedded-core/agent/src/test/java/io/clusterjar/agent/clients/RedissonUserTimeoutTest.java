package io.clusterjar.agent.clients;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.Application;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Workloads;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.plan.FaultPlan;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.NettyHook;
import org.redisson.config.Config;
import org.redisson.config.TransportMode;

@Tag("slow")
class RedissonUserTimeoutTest {
    /** Sends a command into a black hole, and reports when the first connection closes. */
    public static final class Sender implements Application, NettyHook {
        private final List<Channel> channels = new ArrayList<>();

        @Override
        public void afterBoostrapInitialization(Bootstrap bootstrap) {}

        @Override
        public void afterChannelInitialization(Channel channel) {
            channels.add(channel);
        }

        @Override
        @SuppressWarnings("deprecation") // Redisson 4.7 loses Config.setTcpUserTimeout when it copies the configuration
        public void start(Instance instance) {
            Config config = RedissonApp.config(instance.redis())
                    .setTransportMode(
                            TransportMode.valueOf(instance.properties().get("mode")))
                    .setNettyHook(this);
            config.useSingleServer().setTcpUserTimeout(5_000).setTimeout(60_000).setPingConnectionInterval(0);
            RedissonClient redisson = Redisson.create(config);
            redisson.getAtomicLong("visits").incrementAndGet();
            Run run = instance.run();
            run.sleep(ofSeconds(2));

            var _ = redisson.getAtomicLong("visits").getAsync();
            boolean closed = run.await(() -> !channels.stream().allMatch(Channel::isOpen), ofSeconds(7));
            run.reached(closed ? "closed at " + run.nowMs() / 1000 + "s" : "open");
        }
    }

    /** Redisson ignores the option with NIO, as it does in production. */
    @ParameterizedTest
    @CsvSource({"EPOLL, closed at 7s", "NIO, open"})
    void shouldCloseTheConnectionWhenACommandIsNotAcknowledged(String mode, String expected) {
        SeedResult result = Deployments.of(DeploymentType.STANDALONE)
                .duration(ofSeconds(12))
                .workload(Workloads.of(Sender.class).property("mode", mode))
                .runSeed(1, FaultPlan.parse("@1s+11s isolate client(app-1)"));

        Deployments.assertPassed(result);
        assertThat(result.probes()).contains(expected);
    }
}
