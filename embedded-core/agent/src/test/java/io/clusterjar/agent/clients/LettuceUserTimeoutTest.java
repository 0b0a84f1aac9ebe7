package io.clusterjar.agent.clients;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterjar.agent.Application;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Workloads;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.plan.FaultPlan;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SocketOptions.TcpUserTimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.epoll.EpollChannelOption;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The epoll transport is on the class path, except in the run with Lettuce 6. */
@Tag("slow")
class LettuceUserTimeoutTest {
    private static final boolean HAS_EPOLL =
            ClassLoader.getSystemResource("META-INF/native/libnetty_transport_native_epoll_x86_64.so") != null;

    /** Sends a command into a black hole, and reports when its connection closes. */
    public static final class Sender implements Application {
        @Override
        public void start(Instance instance) {
            LettuceApp.silenceLogs();
            String via = instance.properties().get("via");
            ClientResources.Builder resources = ClientResources.builder();
            SocketOptions.Builder socket = SocketOptions.builder().keepAlive(false);
            if (via.equals("options")) {
                socket.tcpUserTimeout(TcpUserTimeoutOptions.builder()
                        .enable()
                        .tcpUserTimeout(ofSeconds(20))
                        .build());
            } else if (via.equals("customizer")) {
                resources.nettyCustomizer(new NettyCustomizer() {
                    @Override
                    public void afterBootstrapInitialized(Bootstrap bootstrap) {
                        bootstrap.option(EpollChannelOption.TCP_USER_TIMEOUT, 10_000);
                    }
                });
            }
            RedisClient client = RedisClient.create(
                    resources.build(), "redis://" + instance.redis().nodes().get(0));
            client.setOptions(
                    ClientOptions.builder().socketOptions(socket.build()).build());
            StatefulRedisConnection<String, String> connection = client.connect();
            Run run = instance.run();
            run.sleep(ofSeconds(2));

            var _ = connection.async().get("cart");
            boolean closed = run.await(() -> !connection.isOpen(), ofSeconds(30));
            run.reached(closed ? "closed at " + run.nowMs() / 1000 + "s" : "open");
        }
    }

    private static Set<String> play(String via) {
        SeedResult result = Deployments.of(DeploymentType.STANDALONE)
                .duration(ofSeconds(40))
                .workload(Workloads.of(Sender.class).property("via", via))
                .runSeed(1, FaultPlan.parse("@1s+39s isolate client(app-1)"));

        Deployments.assertPassed(result);
        return result.probes();
    }

    @Test
    void shouldApplyTheSocketOptionOnlyWhenProductionHasANativeTransport() {
        assertThat(play("options")).contains(HAS_EPOLL ? "closed at 22s" : "open");
    }

    @Test
    void shouldApplyTheOptionWhenACustomizerSetsIt() {
        assumeTrue(HAS_EPOLL, "this version of Lettuce does not include epoll");
        assertThat(play("customizer")).contains("closed at 12s");
    }

    @Test
    void shouldStayOpenWhenTheOptionIsNotSet() {
        assertThat(play("nothing")).contains("open");
    }
}
