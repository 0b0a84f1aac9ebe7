package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Clients compute absolute expiry times from the system clock, so a new deployment's clock must not lag behind it. */
class WallClockTest {
    private static final int TRIES = 300;
    private static final long LATER_MS = 10_000;

    @Test
    void shouldNotLagBehindTheSystemClock() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                RespClient client = new RespClient(new Socket(InetAddress.getLoopbackAddress(), redis.port()))) {
            client.call("SET", "foo", "bar");
            long longestMs = 0;
            for (int i = 0; i < TRIES; i++) {
                client.call("GETEX", "foo", "PXAT", Long.toString(System.currentTimeMillis() + LATER_MS));
                String leftMs = client.call("PTTL", "foo");
                longestMs =
                        Math.max(longestMs, Long.parseLong(leftMs.substring(1).trim()));
            }
            assertThat(longestMs).isBetween(LATER_MS / 2, LATER_MS);
        }
    }
}
