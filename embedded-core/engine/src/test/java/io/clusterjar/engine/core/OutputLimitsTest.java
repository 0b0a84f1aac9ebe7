package io.clusterjar.engine.core;

import static io.clusterjar.engine.core.EngineFixture.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.cluster.RecordedLog;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The hard output buffer limit applies before a reply is sent, even if the client reads at once. */
class OutputLimitsTest {
    private final EngineFixture fixture =
            new EngineFixture(List.of("client-output-buffer-limit=normal 50000 0 0 pubsub 50000 0 0"));
    private final RecordedLog log = new RecordedLog();
    private final EngineFixture.Client other;
    private final EngineFixture.Client client;

    OutputLimitsTest() {
        new EngineCommands(fixture.engine());
        fixture.setLog(log);
        other = fixture.client();
        client = fixture.client();
        other.call("SET large " + "x".repeat(100_000));
        other.call("SET small " + "x".repeat(1000));
    }

    @Test
    void shouldCloseWithoutReplyWhenOneReplyExceedsLimit() {
        client.raw(request("PING") + request("GET large") + request("SET after 1"));

        assertClosedWithoutReply();
        assertThat(fixture.engine().dataset().database(0).size()).isEqualTo(2);
        assertThat(log.lines())
                .singleElement()
                .asString()
                .contains("cmd=get", "scheduled to be closed ASAP for overcoming of output buffer limits.");
    }

    @Test
    void shouldCloseWhenRepliesOfShortPipelineExceedLimit() {
        client.raw(request("GET small").repeat(100));

        assertClosedWithoutReply();
    }

    @Test
    void shouldFinishTransactionWhenItsReplyExceedsLimit() {
        client.raw(request("MULTI") + request("GET large") + request("SET after 1") + request("EXEC"));

        assertClosedWithoutReply();
        assertThat(fixture.engine().dataset().database(0).size()).isEqualTo(3);
    }

    @Test
    void shouldCloseSubscriberWhenOneMessageExceedsLimit() {
        client.call("SUBSCRIBE c");

        other.call("PUBLISH c " + "x".repeat(100_000));

        assertClosedWithoutReply();
    }

    @Test
    void shouldKeepClientsWhenRedisWouldSendRepliesOfLongPipelineInBetween() {
        client.call("SUBSCRIBE c");

        other.raw((request("PUBLISH c " + "x".repeat(1000)) + request("GET small")).repeat(200));

        assertThat(client.take()).hasSizeGreaterThan(200_000);
        assertThat(other.take()).hasSizeGreaterThan(200_000);
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void shouldKeepClientWhenLargeReplyIsDiscarded() {
        client.raw(request("CLIENT REPLY SKIP") + request("GET large"));

        assertThat(client.call("PING")).contains("PONG");
    }

    private void assertClosedWithoutReply() {
        assertThat(client.take()).isEmpty();
        assertThat(client.isOpen()).isFalse();
    }
}
