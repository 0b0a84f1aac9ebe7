package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.util.Bytes;
import org.junit.jupiter.api.Test;

/** {@code CLIENT REPLY} inside transactions. */
class ReplyModesTest {
    private final EngineFixture fixture = new EngineFixture();
    private final EngineFixture.Client client;

    ReplyModesTest() {
        new EngineCommands(fixture.engine());
        client = fixture.client();
    }

    @Test
    void shouldSendHeaderAndEarlierRepliesWhenTransactionTurnsRepliesOff() {
        assertThat(exec("SET a 1", "SET b 2", "CLIENT REPLY OFF")).isEqualTo("*3\r\n+OK\r\n+OK\r\n");
        assertThat(client.call("PING")).isEmpty();
    }

    @Test
    void shouldOmitRepliesBetweenOffAndOn() {
        assertThat(exec("INCR n", "CLIENT REPLY OFF", "INCR n", "CLIENT REPLY ON", "INCR n"))
                .isEqualTo("*5\r\n:1\r\n+OK\r\n:3\r\n");
    }

    @Test
    void shouldOmitHeaderWhenRepliesWereOffBeforeExec() {
        client.send("CLIENT REPLY OFF");

        assertThat(exec("INCR n", "CLIENT REPLY ON", "INCR n")).isEqualTo("+OK\r\n:2\r\n");
    }

    private String exec(String... commands) {
        client.send("MULTI");
        for (String command : commands) {
            client.send(command);
        }
        client.take();
        client.send("EXEC");
        return Bytes.text(client.take());
    }
}
