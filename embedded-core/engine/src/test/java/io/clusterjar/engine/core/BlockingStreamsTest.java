package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.command.stream.StreamCommands;
import io.clusterjar.engine.core.EngineFixture.Client;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.store.Keyspace;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests blocking stream reads. As in Redis 7.2, the command is re-executed when an entry arrives, and fails if the
 * group or key is removed or the type changes. Older versions reply differently.
 */
class BlockingStreamsTest {
    private final EngineFixture fixture = new EngineFixture(List.of(), new StreamCommands(), new GenericCommands());
    private final Client first = fixture.client();
    private final Client second = fixture.client();
    private final Client writer = fixture.client();

    private static final String NO_GROUP =
            "-NOGROUP No such key 's' or consumer group 'g' in XREADGROUP with GROUP option\\r\\n";

    private void blockReaders() {
        writer.call("DEL s t");
        writer.call("XGROUP CREATE s g $ MKSTREAM");
        first.replies();
        second.replies();
        first.send("XREADGROUP GROUP g c BLOCK 0 STREAMS s >");
        second.send("XREAD BLOCK 0 STREAMS s $");
        assertThat(fixture.engine().blockedClients().count()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "XGROUP DESTROY s g",
                "DEL s",
                "UNLINK s",
                "RENAME s t",
                "MOVE s 3",
                "FLUSHDB",
                "FLUSHALL",
                "SWAPDB 0 1",
                "PEXPIRE s -1"
            })
    void shouldUnblockGroupReadersWhenGroupIsRemoved(String line) {
        writer.call("SELECT 3");
        writer.call("FLUSHDB");
        writer.call("SELECT 0");
        blockReaders();
        writer.call(line);
        assertThat(first.replies()).as(line).isEqualTo(NO_GROUP);
        assertThat(second.replies()).as(line).isEmpty();
        writer.call("FLUSHALL");
        writer.call("XADD s 1-1 a b");
        assertThat(second.replies()).as(line).contains("1-1");
    }

    @Test
    void shouldUnblockGroupReadersWhenTypeChanges() {
        blockReaders();
        writer.call("SET s x");
        assertThat(first.replies())
                .isEqualTo("-WRONGTYPE Operation against a key holding the wrong kind of value\\r\\n");
        assertThat(second.replies()).isEmpty();
        assertThat(fixture.engine().blockedClients().count()).isEqualTo(1);
    }

    @Test
    void shouldUnblockGroupReadersWhenKeyExpires() {
        blockReaders();
        writer.call("PEXPIRE s 50");
        fixture.advance(200);
        assertThat(first.replies()).isEqualTo(NO_GROUP);
        assertThat(second.replies()).isEmpty();
    }

    @Test
    void shouldKeepOriginalDeadlineWhenBlockedAgain() {
        writer.call("XGROUP CREATE s g $ MKSTREAM");
        first.send("XREADGROUP GROUP g c BLOCK 100 STREAMS s >");
        second.send("XREADGROUP GROUP g d BLOCK 100 STREAMS s >");
        fixture.advance(60);
        writer.call("XADD s 1-1 a b");
        assertThat(first.replies()).contains("1-1");
        assertThat(second.replies()).isEmpty();
        fixture.advance(39);
        assertThat(second.replies()).isEmpty();
        fixture.advance(1);
        assertThat(second.replies()).isEqualTo("*-1\\r\\n");
        assertThat(fixture.engine().blockedClients().blockingKeys()).isZero();
        assertThat(ServerProfile.REDIS_7_2.version())
                .as("up to 7.2.4 it would begin to wait anew")
                .isNotIn("7.2.0", "7.2.1", "7.2.2", "7.2.3", "7.2.4");
    }

    @Test
    void shouldPropagateTheDeliveryAfterTheEntry() {
        writer.call("XGROUP CREATE s g $ MKSTREAM");
        EngineFixture.Recorder recorder = fixture.record();
        first.send("XREADGROUP GROUP g c BLOCK 0 STREAMS s >");
        writer.call("XADD s 1-1 a b");
        assertThat(recorder.propagated)
                .containsExactly(
                        "0:XADD s 1-1 a b",
                        "0:XCLAIM s g c 0 1-1 TIME " + fixture.wallMs() + " RETRYCOUNT 1 FORCE JUSTID LASTID 1-1");
    }

    @Test
    void shouldNotDisturbTransactionsWhenOnlyGroupsChange() {
        writer.call("XADD s 1-1 a b");
        first.call("WATCH s");
        writer.call("XGROUP CREATE s g 0");
        writer.call("XREADGROUP GROUP g c STREAMS s >");
        writer.call("XACK s g 1-1");
        writer.call("XGROUP DESTROY s g");
        first.call("MULTI");
        first.call("XLEN s");
        assertThat(first.call("EXEC")).isEqualTo("*1\\r\\n:1\\r\\n");
    }

    @Test
    void shouldStayBlockedWhenTransactionDeletesItsEntry() {
        second.send("XREAD BLOCK 0 STREAMS s $");
        writer.call("MULTI");
        writer.call("XADD s 1-1 a b");
        writer.call("XDEL s 1-1");
        writer.call("EXEC");
        assertThat(second.replies()).isEmpty();
        writer.call("XADD s 2-1 a b");
        assertThat(second.replies()).contains("2-1");
    }

    @Test
    void shouldServeReadersWhenDataSetIsReplaced() {
        writer.call("XADD s 1-1 a b");
        Keyspace loaded = fixture.engine().dataset().databases().copy();
        writer.call("DEL s");
        first.send("XREAD BLOCK 0 STREAMS s 0");
        assertThat(first.replies()).isEmpty();
        fixture.engine()
                .dataset()
                .replace(
                        loaded,
                        fixture.engine().dataset().libraries().emptyCopy(),
                        fixture.engine().blockedClients());
        fixture.engine().endIteration();
        assertThat(first.replies()).contains("1-1");
    }

    @Test
    void shouldReplyWithAMapWhenWaitingInResp3() {
        second.connection().out().version(3);
        second.send("XREAD BLOCK 0 STREAMS s t $ $");
        writer.call("XADD s 1-1 a b");
        assertThat(second.replies())
                .isEqualTo(
                        "%1\\r\\n$1\\r\\ns\\r\\n*1\\r\\n*2\\r\\n$3\\r\\n1-1\\r\\n*2\\r\\n$1\\r\\na\\r\\n$1\\r\\nb\\r\\n");
        second.send("XREAD BLOCK 50 STREAMS s $");
        fixture.advance(50);
        assertThat(second.replies()).isEqualTo("_\\r\\n");
    }

    @Test
    void shouldUnblockOnRequest() {
        blockReaders();
        assertThat(fixture.engine().blockedClients().unblock(first.connection(), false))
                .isTrue();
        assertThat(fixture.engine().blockedClients().unblock(second.connection(), true))
                .isTrue();
        fixture.engine().endIteration();
        assertThat(first.replies()).isEqualTo("*-1\\r\\n");
        assertThat(second.replies()).startsWith("-UNBLOCKED");
    }
}
