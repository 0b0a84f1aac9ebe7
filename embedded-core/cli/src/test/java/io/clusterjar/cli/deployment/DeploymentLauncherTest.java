package io.clusterjar.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class DeploymentLauncherTest {
    private final DeploymentOptions options = new DeploymentOptions();
    private final DeploymentLauncher launcher = new DeploymentLauncher(options, builder -> {});
    private final List<String> warnings = new ArrayList<>();

    @Test
    void shouldUseThePreferredPortOnlyWhenItIsFree() throws IOException {
        CommandLine.populateCommand(options, "--standalone");
        int port;
        try (ServerSocket taken = listen()) {
            port = taken.getLocalPort();
            try (RedisDeployment deployment = launcher.startPreferring(port, 0, warnings::add)) {
                assertThat(deployment.node(0).port()).isNotEqualTo(port);
            }
        }
        try (RedisDeployment deployment = launcher.startPreferring(port, 0, warnings::add)) {
            assertThat(deployment.node(0).port()).isEqualTo(port);
        }
        assertThat(warnings).singleElement().asString().contains(":" + port, "using free ports instead");
    }

    @Test
    void shouldMoveTheSentinelsWhenTheirPreferredPortIsInUse() throws IOException {
        CommandLine.populateCommand(options, "--sentinel=orders", "--sentinels=1");
        try (ServerSocket taken = listen();
                RedisDeployment deployment = launcher.startPreferring(0, taken.getLocalPort(), warnings::add)) {
            assertThat(((EmbeddedSentinel) deployment).sentinel(0).port()).isNotEqualTo(taken.getLocalPort());
            assertThat(warnings).hasSize(1);
        }
    }

    @Test
    void shouldUseFreePortsWhenThePreferredPortIsBoundWithoutListening() throws IOException {
        CommandLine.populateCommand(options, "--standalone");
        try (SocketChannel taken = SocketChannel.open(StandardProtocolFamily.INET)) {
            taken.bind(new InetSocketAddress("127.0.0.1", 0));
            int port = taken.socket().getLocalPort();
            try (RedisDeployment deployment = launcher.startPreferring(port, 0, warnings::add)) {
                assertThat(deployment.node(0).port()).isNotEqualTo(port);
                assertThat(warnings).singleElement().asString().containsIgnoringCase("cannot listen on");
            }
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    }
}
