package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.port.memory.Memory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the scheduling of large replies when memory suffices for at most one of them. */
class LargeReplySchedulerTest {
    private static final int LONG = 200_000;

    private static final class LimitedMemory implements Memory {
        private long maxBytes = Long.MAX_VALUE;

        @Override
        public boolean canAllocate(long bytes) {
            return bytes <= maxBytes;
        }

        @Override
        public boolean canStore(long bytes) {
            return true;
        }
    }

    private final LimitedMemory memory = new LimitedMemory();
    private final EngineFixture fixture = new EngineFixture(memory, List.of(), new GenericCommands());
    private final EngineFixture.Client slow = fixture.client();
    private final EngineFixture.Client second = fixture.client();
    private final EngineFixture.Client third = fixture.client();

    @BeforeEach
    void prepare() {
        assertThat(slow.call("SET long " + "x".repeat(LONG))).isEqualTo("+OK\\r\\n");
        assertThat(slow.call("SET short y")).isEqualTo("+OK\\r\\n");
    }

    /** Leaves one large reply unread and no memory for another. */
    private void fill() {
        slow.stall(true);
        slow.send("GET long");
        assertThat(slow.take()).hasSizeGreaterThan(LONG);
        memory.maxBytes = LONG - 1;
    }

    @Test
    void shouldRejectOversizedReplyWhenNoOutputIsPending() {
        memory.maxBytes = LONG - 1;
        second.send("GET long");
        fixture.advance(300);
        assertThat(second.replies()).startsWith("-OOM");
        assertThat(second.call("GET short")).isEqualTo("$1\\r\\ny\\r\\n");
        assertThat(fixture.engine().blockedClients().count()).isZero();
    }

    @Test
    void shouldSendQueuedRepliesWhenPendingOutputIsRead() {
        fill();
        second.raw(EngineFixture.request("GET long") + EngineFixture.request("GET short"));
        third.send("GET long");
        fixture.advance(500);
        assertThat(second.replies() + third.replies()).isEmpty();
        assertThat(slow.call("GET short")).isEqualTo("$1\\r\\ny\\r\\n");

        slow.resumeReading();
        memory.maxBytes = Long.MAX_VALUE;
        fixture.advance(100);
        assertThat(new String(second.take(), StandardCharsets.US_ASCII))
                .startsWith("$" + LONG)
                .endsWith("x\r\n$1\r\ny\r\n");
        assertThat(third.take()).hasSizeGreaterThan(LONG);
        assertThat(fixture.engine().blockedClients().count()).isZero();
    }

    @Test
    void shouldDeferCommandWhenTemporaryMemoryIsUnavailable() {
        for (int i = 0; i < 6000; i++) {
            slow.call("SET " + i + " y");
        }
        fill();
        memory.maxBytes = Memory.SMALL_BYTES; // enough for the reply, but not for collecting the keys
        second.send("KEYS *");
        assertThat(second.replies()).isEmpty();

        memory.maxBytes = Long.MAX_VALUE;
        fixture.advance(20);
        assertThat(second.replies()).startsWith("*6002");
    }

    /** Otherwise a client whose reply never fits could wait for ever behind newer clients. */
    @Test
    void shouldServeDeferredClientsInOrder() {
        fill();
        second.send("GET long");
        memory.maxBytes = Long.MAX_VALUE;
        third.send("GET long");
        assertThat(third.replies()).isEmpty();
        fixture.advance(20);
        assertThat(second.take()).hasSizeGreaterThan(LONG);
        assertThat(third.take()).hasSizeGreaterThan(LONG);
    }

    @Test
    void shouldRejectDeferredClientsWhenNoOutputIsRead() {
        fill();
        second.send("GET long");
        third.send("GET long");
        fixture.advance(900);
        assertThat(second.replies()).isEmpty();
        fixture.advance(200);
        assertThat(second.replies()).startsWith("-OOM");
        assertThat(third.replies()).startsWith("-OOM");
        assertThat(slow.isOpen()).isTrue();
    }

    @Test
    void shouldCloseClientWhenItsOwnOutputHoldsTheMemory() {
        fill();
        slow.send("GET long");
        second.send("GET long");
        fixture.advance(1100);
        assertThat(slow.isOpen()).isFalse();
        memory.maxBytes = Long.MAX_VALUE;
        fixture.advance(20);
        assertThat(second.take()).hasSizeGreaterThan(LONG);
    }

    @Test
    void shouldRemoveDeferredClientWhenItDisconnects() {
        fill();
        second.send("GET long");
        third.send("GET long");
        second.disconnect();
        memory.maxBytes = Long.MAX_VALUE;
        fixture.advance(20);
        assertThat(third.take()).hasSizeGreaterThan(LONG);
    }

    /** A write cannot be repeated, and an error would suggest that it had no effect. */
    @Test
    void shouldCloseClientWhenReplyToWriteDoesNotFit() {
        memory.maxBytes = LONG - 1;
        assertThat(second.call("GETDEL long")).isEmpty();
        assertThat(second.isOpen()).isFalse();
        assertThat(third.call("STRLEN long")).isEqualTo(":0\\r\\n");
    }

    @Test
    void shouldDeferLargeReplyWhenIterationWasSlow() {
        byte[] requests = (EngineFixture.request("GET long") + EngineFixture.request("T.SLEEP 30"))
                .getBytes(StandardCharsets.US_ASCII);
        slow.connection().feed(requests, 0, requests.length);
        second.send("GET long");
        assertThat(second.replies()).isEmpty();
        fixture.advance(0);
        assertThat(second.take()).hasSizeGreaterThan(LONG);
    }
}
