package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.site.backup.TransferRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

class TransferSessionTest {
    @TempDir
    Path directory;

    private static void send(Jedis caller, TransferRequest request) {
        caller.sendCommand(() -> request.command()[0], Arrays.copyOfRange(request.command(), 1, 3));
    }

    @Test
    void shouldBelongToOneConnectionAndEndWithIt() {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start();
                Jedis other = new Jedis("127.0.0.1", edge.port(), 60_000)) {
            try (Jedis caller = new Jedis("127.0.0.1", edge.port(), 60_000)) {
                send(caller, TransferRequest.OPEN);
                assertThatThrownBy(() -> send(caller, TransferRequest.CLEAR)).hasMessageContaining("does not hold");
                send(caller, TransferRequest.HOLD);

                assertThatThrownBy(() -> other.get("stock")).hasMessageContaining("LOADING");
                assertThatThrownBy(() -> send(other, TransferRequest.OPEN)).hasMessageContaining("Another backup");
                assertThatThrownBy(() -> send(other, TransferRequest.CLEAR)).hasMessageContaining("has ended");
            }

            Duration beforeIdleLimit = Duration.ofMillis(TransferRequest.IDLE_LIMIT_MS / 2);
            assertThat(edge.client().withTimeout(beforeIdleLimit).incr("stock")).isOne();
            send(other, TransferRequest.OPEN);
        }
    }
}
