package io.clusterjar.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.RedisErrorException;
import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.client.JavaReplyDecoder;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.ServerInstance;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.runtime.DiskFactory;
import io.clusterjar.runtime.VirtualTimeRuntime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each node definition has its own configuration and address, and may describe a server other than Redis. */
class NodeDefinitionTest {
    private static ServerConfig standalone(int hz) {
        ServerConfig config = new ServerConfig();
        config.set(ConfigKey.CLUSTER_ENABLED, false);
        config.set("hz", Integer.toString(hz));
        return config;
    }

    private static LaunchSpec of(NodeDefinition... definitions) {
        return new LaunchSpec("places", List.of(definitions), DiskFactory.memory(), 1L, 1);
    }

    private static String call(Launcher launcher, int index, String... args) {
        byte[][] bytes = new byte[args.length][];
        for (int i = 0; i < args.length; i++) {
            bytes[i] = Bytes.utf8(args[i]);
        }
        try (InProcessConnections links = new InProcessConnections(launcher, null)) {
            return String.valueOf(JavaReplyDecoder.of(
                    links.call(launcher.nodes().get(index), Duration.ofSeconds(1), bytes), RedisErrorException::new));
        }
    }

    @Test
    void shouldRestoreEachNodesConfigurationOnRestart() {
        LaunchSpec spec =
                of(NodeDefinition.ofRedis(0, standalone(20), 0), NodeDefinition.ofRedis(1, standalone(30), 0));
        try (Launcher launcher = Launcher.start(spec, new VirtualTimeRuntime(1), members -> {})) {
            call(launcher, 1, "CONFIG", "SET", "hz", "40");
            assertThat(call(launcher, 1, "CONFIG", "GET", "hz")).contains("40");

            launcher.restart(launcher.nodes().get(1), false);

            assertThat(call(launcher, 0, "CONFIG", "GET", "hz")).contains("20");
            assertThat(call(launcher, 1, "CONFIG", "GET", "hz")).contains("30");
        }
    }

    @Test
    void shouldStopANodeOnStackOverflowButNotOnHarmlessOutOfMemory() {
        LaunchSpec spec = of(NodeDefinition.ofRedis(0, standalone(10), 0));
        try (Launcher launcher = Launcher.start(spec, new VirtualTimeRuntime(1), members -> {})) {
            ManagedNode node = launcher.nodes().get(0);
            for (Error error : List.of(new OutOfMemoryError("as if"), new StackOverflowError("as if"))) {
                assertThat(node.state()).isEqualTo(ManagedNode.State.RUNNING);
                assertThatThrownBy(() -> launcher.lifecycle().callOnNode(node, () -> {
                            throw error;
                        }))
                        .isSameAs(error);
                launcher.runtime().time().settle();
            }
            assertThat(node.state()).isEqualTo(ManagedNode.State.DOWN);
        }
    }

    @Test
    void shouldHostOtherServerTypes() {
        NodeDefinition other = new NodeDefinition(
                NodeDefinition.Kind.OTHER,
                "echo",
                standalone(10),
                new Address("10.0.0.7", 99),
                (ports, config, address, trace, control) -> new EchoServer(ports, address));
        try (Launcher launcher = Launcher.start(
                of(NodeDefinition.ofRedis(0, standalone(10), 0), other), new VirtualTimeRuntime(1), members -> {})) {
            ManagedNode echo = launcher.nodes().get(1);

            assertThat(call(launcher, 1, "PING", "x")).isEqualTo("[PING, x]");
            assertThat(echo.address()).hasToString("10.0.0.7:99");
            assertThat(echo.owns(1)).isFalse();
            assertThatIllegalStateException().isThrownBy(echo::redisNode).withMessage("echo is not a data node");

            launcher.lifecycle().crash(echo);
            assertThatIllegalStateException().isThrownBy(echo::instance).withMessage("echo is down");
            launcher.restart(echo, true);
            assertThat(echo.state()).isEqualTo(ManagedNode.State.RUNNING);
            launcher.reset();
            assertThat(call(launcher, 1, "PING", "x")).contains("PING");
        }
    }

    private static final class EchoServer implements ServerInstance, StreamHandler {
        private final Net.Binding listener;

        EchoServer(NodePorts ports, Address address) {
            listener = ports.net().listen(Listener.ofClients(address), stream -> this);
        }

        @Override
        public Address address() {
            return listener.address();
        }

        @Override
        public void start() {}

        @Override
        public void endIteration() {}

        @Override
        public void prepareShutdown() {}

        @Override
        public void close() {
            listener.close();
        }

        @Override
        public void reset(ServerConfig first) {}

        @Override
        public InProcessStream connectLocally() {
            return new InProcessStream(address(), stream -> this);
        }

        @Override
        public void onData(Stream stream, byte[] bytes, int offset, int length) {
            stream.write(bytes, offset, length);
        }

        @Override
        public void onClose(Stream stream, CloseCause cause) {}
    }
}
