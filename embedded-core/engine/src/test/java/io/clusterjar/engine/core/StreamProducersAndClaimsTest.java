package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.stream.StreamCommands;
import io.clusterjar.engine.core.EngineFixture.Client;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the stream features of Redis 8.8 that depend on the clock. */
class StreamProducersAndClaimsTest {
    private final EngineFixture fixture = new EngineFixture(
            ServerProfile.REDIS_8_8, List.of("stream-idmp-duration=5", "stream-idmp-maxsize=2"), new StreamCommands());
    private final Client reader = fixture.client();
    private final Client writer = fixture.client();

    @Test
    void shouldDeduplicateUntilTheRecordExpires() {
        String id = writer.call("XADD s IDMP p i * a b");
        fixture.advance(4000);
        assertThat(writer.call("XADD s IDMP p i * c d")).isEqualTo(id);
        assertThat(writer.call("XADD s IDMP other i * a b")).isNotEqualTo(id);
        fixture.advance(1000);
        assertThat(writer.call("XINFO STREAM s")).contains("pids-tracked\\r\\n:1");
        assertThat(writer.call("XADD s IDMP p i * a b")).isNotEqualTo(id);
    }

    @Test
    void shouldForgetTheOldestContentWhenTheProducerIsFull() {
        String id = writer.call("XADD s IDMPAUTO p * a b c d");
        assertThat(writer.call("XADD s IDMPAUTO p * c d a b")).isEqualTo(id);
        assertThat(writer.call("XADD s IDMPAUTO p * ab \"\" c d")).isNotEqualTo(id);
        writer.call("XADD s IDMPAUTO p * e f");
        assertThat(writer.call("XADD s IDMPAUTO p * a b c d")).isNotEqualTo(id);
    }

    private void deliverOneEntry() {
        writer.call("XADD s 1-1 a b");
        writer.call("XGROUP CREATE s g 0");
        writer.call("XREADGROUP GROUP g owner STREAMS s >");
    }

    @Test
    void shouldServeABlockedClaimWhenAnEntryBecomesIdleOrIsReleased() {
        deliverOneEntry();
        reader.send("XREADGROUP GROUP g c BLOCK 0 CLAIM 500 STREAMS s >");
        fixture.advance(499);
        assertThat(reader.replies()).isEmpty();
        fixture.advance(1);
        assertThat(reader.replies()).contains("1-1").endsWith(":500\\r\\n:1\\r\\n");
        reader.send("XREADGROUP GROUP g c BLOCK 0 CLAIM 500 STREAMS s >");
        writer.call("XNACK s g FAIL IDS 1 1-1");
        assertThat(reader.replies()).contains("1-1");
    }

    @Test
    void shouldKeepTheTimeoutWhenABlockedClaimFindsNothing() {
        deliverOneEntry();
        reader.send("XREADGROUP GROUP g c BLOCK 800 CLAIM 500 STREAMS s >");
        writer.call("XACK s g 1-1");
        fixture.advance(799);
        assertThat(reader.replies()).isEmpty();
        fixture.advance(1);
        assertThat(reader.replies()).startsWith("*-1");
    }
}
