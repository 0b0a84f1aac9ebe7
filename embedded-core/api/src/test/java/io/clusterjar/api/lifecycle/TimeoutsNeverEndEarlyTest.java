package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks lower bounds only, so that a slow machine cannot fail these tests. */
class TimeoutsNeverEndEarlyTest {
    private static final int CALLS = 50;
    private static final int READ_TIMEOUT_MS = 30_000;

    private final EmbeddedRedis redis = EmbeddedRedis.builder().start();
    private Socket socket;
    private BufferedReader replies;

    @BeforeEach
    void connect() throws IOException {
        socket = new Socket("127.0.0.1", redis.port());
        socket.setSoTimeout(READ_TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    @AfterEach
    void close() throws IOException {
        redis.close();
        socket.close();
    }

    private void send(String commands) throws IOException {
        socket.getOutputStream().write((commands + "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "BLPOP k 0.002",
                "BLMOVE k l LEFT LEFT 0.002",
                "BLMPOP 0.002 1 k LEFT",
                "BZPOPMIN k 0.002",
                "XREAD BLOCK 2 STREAMS k $",
                "WAIT 1 2",
                "WAITAOF 0 1 2",
                "CLIENT PAUSE 2"
            })
    void shouldWaitForTheWholeTimeoutWhenTheClockTicks(String command) throws IOException {
        for (int i = 0; i < CALLS; i++) {
            long startNs = System.nanoTime();
            send(command + "\r\nPING");
            for (String line = replies.readLine(); !line.equals("+PONG"); line = replies.readLine()) {
                assertThat(line).doesNotStartWith("-");
            }

            assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThanOrEqualTo(Duration.ofMillis(2));
        }
    }

    @Test
    void shouldTimeOutWhenAFrozenClockAdvancesByExactlyTheTimeout() throws IOException {
        redis.clock().freeze();
        send("PING\r\nBLPOP k 5");
        assertThat(replies.readLine()).isEqualTo("+PONG");

        redis.clock().advance(Duration.ofSeconds(5));

        assertThat(replies.readLine()).isEqualTo("*-1");
    }

    @Test
    void shouldEndAPauseWhenAFrozenClockAdvancesByExactlyItsDuration() throws IOException {
        redis.clock().freeze();
        send("CLIENT PAUSE 5000\r\nPING");
        assertThat(replies.readLine()).isEqualTo("+OK");

        redis.clock().advance(Duration.ofSeconds(5));

        assertThat(replies.readLine()).isEqualTo("+PONG");
    }
}
