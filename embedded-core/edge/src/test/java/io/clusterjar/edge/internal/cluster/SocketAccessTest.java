package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.testing.Poll;
import java.util.List;
import org.junit.jupiter.api.Test;

class SocketAccessTest {
    @Test
    void shouldCloseAConnectionOnlyWhenItIsIdle() throws Exception {
        var options = new SocketConnection.Options(60_000, 100_000, new SocketConnection.Login(List.of(), true), null);
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                NameResolver names = new NameResolver((name, onAnswer) -> {}, System::nanoTime);
                SocketAccess access = new SocketAccess(names, () -> options)) {
            Address node = Handles.server(redis.nodes().get(0)).clientAddress();
            String id = access.require(node, "CLIENT", "ID").text();

            access.closeIdle(600_000);
            assertThat(access.require(node, "CLIENT", "ID").text()).isEqualTo(id);

            access.closeIdle(0);
            Poll.until(
                    "the server has lost the connection",
                    () -> access.require(node, "CLIENT", "LIST", "ID", id)
                            .text()
                            .isEmpty());
        }
    }
}
