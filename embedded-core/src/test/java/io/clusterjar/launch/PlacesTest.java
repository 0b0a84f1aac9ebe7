package io.clusterjar.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.RedisErrorException;
import io.clusterjar.base.Bytes;
import io.clusterjar.client.JavaReply;
import io.clusterjar.client.LocalStream;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Door;
import io.clusterjar.net.Net;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.node.NodePorts;
import io.clusterjar.node.Resident;
import io.clusterjar.runtime.Disks;
import io.clusterjar.runtime.SteppedWorld;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each node definition has its own configuration and address, and may describe a server other than Redis. */
class PlacesTest {
    private static ServerConfig standalone(int hz) {
        ServerConfig config = new ServerConfig();
        config.set(ConfigKey.CLUSTER_ENABLED, false);
        config.set("hz", Integer.toString(hz));
        return config;
    }

    private static LaunchSpec of(Place... places) {
        return new LaunchSpec("places", List.of(places), Disks.memory(), 1L, 1);
    }

    private static String ask(Launcher launcher, int place, String... words) {
        byte[][] bytes = new byte[words.length][];
        for (int i = 0; i < words.length; i++) {
            bytes[i] = Bytes.utf8(words[i]);
        }
        try (LocalLinks links = new LocalLinks(launcher)) {
            return String.valueOf(JavaReply.of(
                    links.ask(launcher.members().get(place), Duration.ofSeconds(1), bytes), RedisErrorException::new));
        }
    }

    @Test
    void shouldGiveEachNodeItsOwnParametersForAllItsLives() {
        LaunchSpec spec = of(Place.ofRedis(0, standalone(20), 0), Place.ofRedis(1, standalone(30), 0));
        try (Launcher launcher = Launcher.start(spec, new SteppedWorld(1), members -> {})) {
            ask(launcher, 1, "CONFIG", "SET", "hz", "40");
            assertThat(ask(launcher, 1, "CONFIG", "GET", "hz")).contains("40");

            launcher.restart(launcher.members().get(1), false);

            assertThat(ask(launcher, 0, "CONFIG", "GET", "hz")).contains("20");
            assertThat(ask(launcher, 1, "CONFIG", "GET", "hz")).contains("30");
        }
    }

    @Test
    void shouldEndANodeThatAnErrorStoppedHalfWayButNotForWantOfMemoryThatHarmsNothing() {
        LaunchSpec spec = of(Place.ofRedis(0, standalone(10), 0));
        try (Launcher launcher = Launcher.start(spec, new SteppedWorld(1), members -> {})) {
            Member node = launcher.members().get(0);
            for (Error error : List.of(new OutOfMemoryError("as if"), new StackOverflowError("as if"))) {
                assertThat(node.state()).isEqualTo(Member.State.RUNNING);
                assertThatThrownBy(() -> launcher.lives().ask(node, () -> {
                            throw error;
                        }))
                        .isSameAs(error);
                launcher.world().time().settle();
            }
            assertThat(node.state()).isEqualTo(Member.State.DOWN);
        }
    }

    @Test
    void shouldLetOthersLiveBesideRedisNodes() {
        Place other = new Place(
                Place.Kind.OTHER,
                "echo",
                standalone(10),
                new Address("10.0.0.7", 99),
                (ports, config, address, trace, life) -> new Echo(ports, address));
        try (Launcher launcher =
                Launcher.start(of(Place.ofRedis(0, standalone(10), 0), other), new SteppedWorld(1), members -> {})) {
            Member echo = launcher.members().get(1);

            assertThat(ask(launcher, 1, "PING", "x")).isEqualTo("[PING, x]");
            assertThat(echo.address()).hasToString("10.0.0.7:99");
            assertThat(echo.owns(1)).isFalse();
            assertThatIllegalStateException().isThrownBy(echo::node).withMessage("echo is not a data node");

            launcher.lives().crash(echo);
            assertThatIllegalStateException().isThrownBy(echo::resident).withMessage("echo is down");
            launcher.restart(echo, true);
            assertThat(echo.state()).isEqualTo(Member.State.RUNNING);
            launcher.reset();
            assertThat(ask(launcher, 1, "PING", "x")).contains("PING");
        }
    }

    private static final class Echo implements Resident, StreamHandler {
        private final Net.Listener door;

        Echo(NodePorts ports, Address address) {
            door = ports.net().listen(Door.ofClients(address), stream -> this);
        }

        @Override
        public Address address() {
            return door.address();
        }

        @Override
        public void start() {}

        @Override
        public void endTurn() {}

        @Override
        public void prepareToEnd() {}

        @Override
        public void close() {
            door.close();
        }

        @Override
        public void beginAnew(ServerConfig first) {}

        @Override
        public LocalStream connectLocally() {
            return new LocalStream(address(), stream -> this);
        }

        @Override
        public void onData(Stream stream, byte[] bytes, int offset, int length) {
            stream.write(bytes, offset, length);
        }

        @Override
        public void onClose(Stream stream, CloseCause cause) {}
    }
}
