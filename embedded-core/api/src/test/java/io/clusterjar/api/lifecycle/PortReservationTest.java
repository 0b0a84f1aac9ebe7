package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems may leave the port free")
class PortReservationTest {
    enum Termination {
        CRASH(ClusterNode::crash),
        STOP(ClusterNode::stop);

        private final Consumer<ClusterNode> action;

        Termination(Consumer<ClusterNode> action) {
            this.action = action;
        }
    }

    @ParameterizedTest
    @EnumSource(Termination.class)
    void shouldKeepThePortAndRefuseClientsWhenANodeIsDown(Termination termination) throws IOException {
        int port;
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            port = redis.port();
            termination.action.accept(redis.initialMaster());
            assertThatThrownBy(() -> bind(port).close()).isInstanceOf(BindException.class);
            assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                    .isInstanceOf(ConnectException.class);
            redis.initialMaster().restart();
            assertThat(redis.port()).isEqualTo(port);
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            termination.action.accept(redis.initialMaster());
        }
        bind(port).close();
    }

    @Test
    void shouldReleaseThePortsOfACrashedNodeWhenItIsRemoved() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(1).start()) {
            ClientView view = cluster.clientView("z1");
            ClusterNode added = cluster.addReplica(cluster.node(0));
            List<Integer> ports = List.of(added.port(), view.portOf(added));
            added.crash();
            for (int port : ports) {
                assertThatThrownBy(() -> bind(port).close()).isInstanceOf(BindException.class);
            }
            cluster.reset();
            for (int port : ports) {
                bind(port).close();
            }
        }
    }

    private static ServerSocket bind(int port) throws IOException {
        ServerSocket socket = new ServerSocket();
        socket.setReuseAddress(false);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return socket;
    }
}
