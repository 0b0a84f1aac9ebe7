package io.clusterjar.engine.scripting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares {@code BUSY} replies and the killing of long-running scripts with redis-server. */
@BesideRedis("--busy-reply-threshold 50")
class LongScriptsLikeRedisTest {
    private static final String ENDLESS = "while true do end";
    private static final String ENDLESS_WITH_PCALL = "while true do pcall(function() while true do end end) end";

    private final RealRedis redis;

    LongScriptsLikeRedisTest(RealRedis redis) {
        this.redis = redis;
    }

    private static RespClient connect(int port) throws IOException {
        return new RespClient(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Sends {@code requests} while {@code script} is busy. Returns their replies, followed by the script's. */
    private static List<String> play(int port, String script, String... requests) throws IOException {
        return playRequest(port, RespText.splitArgs("EVAL \"" + script + "\" 0"), requests);
    }

    private static List<String> playRequest(int port, byte[][] request, String... requests) throws IOException {
        List<String> seen = new ArrayList<>();
        try (RespClient scriptClient = connect(port);
                RespClient other = connect(port)) {
            other.call("SCRIPT", "FLUSH");
            scriptClient.send(request);
            CompletableFuture<byte[]> result = CompletableFuture.supplyAsync(scriptClient::read);
            String answer = other.call("PING");
            while (!answer.startsWith("-BUSY")) { // the script may not have started yet
                if (result.isDone()) { // or it finished between two polls
                    assertThat(RespText.show(result.join())).doesNotStartWith("-");
                    scriptClient.send(request);
                    result = CompletableFuture.supplyAsync(scriptClient::read);
                }
                answer = other.call("PING");
            }
            seen.add(answer);
            for (String line : requests) {
                String reply = RespText.show(other.call(RespText.splitArgs(line)));
                seen.add(line + ": " + reply.replaceAll("(duration_ms.*?:)[0-9]+", "$1"));
            }
            seen.add(RespText.show(result.join()));
            seen.add(other.call("PING"));
        }
        return seen;
    }

    @Test
    void shouldReplyBusyUntilKilled() throws IOException {
        String[] requests = {
            "GET a", "SET a 1", "MULTI", "GET a", "EXEC", "INFO", "SCRIPT FLUSH", "SCRIPT LOAD x", "SCRIPT KILL"
        };
        try (EmbeddedRedis embedded =
                EmbeddedRedis.builder().config("busy-reply-threshold", "50").start()) {
            for (String script : new String[] {ENDLESS, ENDLESS_WITH_PCALL}) {
                assertThat(play(embedded.port(), script, requests)).isEqualTo(play(redis.port(), script, requests));
            }
        }
    }

    @Test
    void shouldReportAndKillRunningFunction() throws IOException {
        String library = "#!lua name=long\nredis.register_function('f', function(keys, args) while true do end end)";
        byte[][] call = RespText.splitArgs("FCALL f 1 a b");
        String[] requests = {"FUNCTION STATS", "SCRIPT KILL", "FUNCTION LIST", "FUNCTION FLUSH", "FUNCTION KILL"};
        try (EmbeddedRedis embedded = EmbeddedRedis.builder()
                        .config("busy-reply-threshold", "50")
                        .start();
                RespClient embeddedClient = connect(embedded.port());
                RespClient real = redis.connect()) {
            for (RespClient client : new RespClient[] {embeddedClient, real}) {
                assertThat(client.call("FUNCTION", "LOAD", "REPLACE", library)).contains("long");
            }
            assertThat(playRequest(embedded.port(), call, requests))
                    .isEqualTo(playRequest(redis.port(), call, requests));
            String[] others = {"FUNCTION STATS", "FUNCTION KILL", "SCRIPT KILL"};
            assertThat(play(embedded.port(), ENDLESS, others)).isEqualTo(play(redis.port(), ENDLESS, others));
            assertThat(embeddedClient.call("FUNCTION", "STATS")).isEqualTo(real.call("FUNCTION", "STATS"));
        }
    }

    @Test
    void shouldAdvanceTimeButNotExpireKeysWhenAScriptIsBusy() throws IOException {
        String script = "redis.call('SET', 'k', 1, 'PX', 10) local start = redis.call('TIME') "
                + "repeat local now = redis.call('TIME') "
                + "until (now[1] - start[1]) * 1e6 + now[2] - start[2] >= 100000 "
                + "return redis.call('PTTL', 'k')";
        try (EmbeddedRedis embedded = EmbeddedRedis.builder()
                        .config("busy-reply-threshold", "50")
                        .start();
                RespClient embeddedClient = connect(embedded.port());
                RespClient real = redis.connect()) {
            assertThat(embeddedClient.call("EVAL", script, "0")).isEqualTo(real.call("EVAL", script, "0"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis.call('PUBLISH', 'news', 'x')", "redis.call('SET', 'tracked', 'x')"})
    void shouldSendItsOwnPushAfterTheReplyWhenAScriptPauses(String push) throws IOException {
        String script = push + " local start = redis.call('TIME')[2] "
                + "repeat until redis.call('TIME')[2] ~= start return 7"; // TIME advances once the script is busy
        try (EmbeddedRedis embedded = EmbeddedRedis.builder()
                        .config("busy-reply-threshold", "50")
                        .start();
                RespClient embeddedClient = connect(embedded.port());
                RespClient real = redis.connect()) {
            for (RespClient client : List.of(real, embeddedClient)) {
                for (String request : List.of("HELLO 3", "SUBSCRIBE news", "CLIENT TRACKING ON", "GET tracked")) {
                    client.call(request.split(" "));
                }
                assertThat(client.call("EVAL", script, "0")).isEqualTo(":7\r\n");
            }
            assertThat(embeddedClient.read()).isEqualTo(real.read());
        }
    }

    @Test
    void shouldNotBeKilledOnceItHasWritten() throws IOException {
        String script =
                "redis.call('set','k',0) for i = 1, 3e7 do end redis.call('incr','k') return redis.call('incr','k')";
        try (EmbeddedRedis embedded =
                EmbeddedRedis.builder().config("busy-reply-threshold", "1").start()) {
            List<String> seen;
            do { // retry until the script outlasts both commands
                seen = play(embedded.port(), script, "SCRIPT KILL", "FUNCTION KILL");
            } while (seen.get(1).contains("-NOTBUSY") || seen.get(2).contains("-NOTBUSY"));
            assertThat(seen.get(1))
                    .startsWith("SCRIPT KILL: -UNKILLABLE Sorry the script already executed write commands");
            assertThat(seen.get(2)).startsWith("FUNCTION KILL: -UNKILLABLE Sorry the script already");
            assertThat(seen.get(3)).isEqualTo(":2\\r\\n");
        }
    }

    @Test
    void shouldNotBlockOtherNodes() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .masters(3)
                        .config("busy-reply-threshold", "50")
                        .start();
                RespClient scriptClient = connect(cluster.nodes().get(0).port())) {
            scriptClient.send(RespText.splitArgs("EVAL \"" + ENDLESS + "\" 0"));
            for (int i = 1; i < 3; i++) {
                try (RespClient other = connect(cluster.nodes().get(i).port())) {
                    assertThat(other.call("PING")).isEqualTo("+PONG\r\n");
                }
            }
            try (RespClient same = connect(cluster.nodes().get(0).port())) {
                String answer = same.call("SCRIPT", "KILL");
                while (answer.startsWith("-NOTBUSY")) { // the script has not started yet
                    answer = same.call("SCRIPT", "KILL");
                }
                assertThat(answer).isEqualTo("+OK\r\n");
            }
            assertThat(RespText.show(scriptClient.read())).contains("Script killed by user with SCRIPT KILL...");
        }
    }

    @Test
    void shouldAbortWhenScriptCannotPause() throws IOException {
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().startStepped(1)) {
            assertThatThrownBy(() -> embedded.node(0).execute("EVAL", ENDLESS, "0"))
                    .hasMessageContaining("execution limit of virtual time");
            assertThat(embedded.node(0).execute("EVAL", "return 1", "0")).isEqualTo(1L);
            assertThatThrownBy(() -> embedded.node(0).execute("FUNCTION", "LOAD", "#!lua name=lib\n" + ENDLESS))
                    .hasMessageContaining("FUNCTION LOAD timeout");
        }
    }
}
