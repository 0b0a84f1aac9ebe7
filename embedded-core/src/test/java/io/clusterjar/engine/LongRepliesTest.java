package io.clusterjar.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.base.Memory;
import io.clusterjar.command.generic.GenericCommands;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the scheduling of large replies when memory suffices for at most one of them. */
class LongRepliesTest {
    private static final int LONG = 200_000;

    private static final class Room implements Memory {
        private long mostBytes = Long.MAX_VALUE;

        @Override
        public boolean lends(long bytes) {
            return bytes <= mostBytes;
        }

        @Override
        public boolean keeps(long bytes) {
            return true;
        }
    }

    private final Room room = new Room();
    private final EngineFixture world = new EngineFixture(room, List.of(), new GenericCommands());
    private final EngineFixture.Client slow = world.client();
    private final EngineFixture.Client second = world.client();
    private final EngineFixture.Client third = world.client();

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
        room.mostBytes = LONG - 1;
    }

    @Test
    void shouldRefuseAReplyThatHasNoRoomWhenNobodyIsOwedAny() {
        room.mostBytes = LONG - 1;
        second.send("GET long");
        world.advance(300);
        assertThat(second.replies()).startsWith("-OOM");
        assertThat(second.call("GET short")).isEqualTo("$1\\r\\ny\\r\\n");
        assertThat(world.engine().waiters().blockedClients()).isZero();
    }

    @Test
    void shouldAnswerAtLengthInTurnWhenOthersHaveRead() {
        fill();
        second.raw(EngineFixture.request("GET long") + EngineFixture.request("GET short"));
        third.send("GET long");
        world.advance(500);
        assertThat(second.replies() + third.replies()).isEmpty();
        assertThat(slow.call("GET short")).isEqualTo("$1\\r\\ny\\r\\n");

        slow.catchUp();
        room.mostBytes = Long.MAX_VALUE;
        world.advance(100);
        assertThat(new String(second.take(), StandardCharsets.US_ASCII))
                .startsWith("$" + LONG)
                .endsWith("x\r\n$1\r\ny\r\n");
        assertThat(third.take()).hasSizeGreaterThan(LONG);
        assertThat(world.engine().waiters().blockedClients()).isZero();
    }

    @Test
    void shouldLetWaitWhoGathersMuchForAReply() {
        for (int i = 0; i < 6000; i++) {
            slow.call("SET " + i + " y");
        }
        fill();
        room.mostBytes = Memory.SMALL_BYTES; // enough for the reply, but not for collecting the keys
        second.send("KEYS *");
        assertThat(second.replies()).isEmpty();

        room.mostBytes = Long.MAX_VALUE;
        world.advance(20);
        assertThat(second.replies()).startsWith("*6002");
    }

    /** Otherwise a client whose reply never fits could wait for ever behind newer clients. */
    @Test
    void shouldLetNobodyPassWhoWaitsLonger() {
        fill();
        second.send("GET long");
        room.mostBytes = Long.MAX_VALUE;
        third.send("GET long");
        assertThat(third.replies()).isEmpty();
        world.advance(20);
        assertThat(second.take()).hasSizeGreaterThan(LONG);
        assertThat(third.take()).hasSizeGreaterThan(LONG);
    }

    @Test
    void shouldRefuseWhoWaitsWhenNobodyReads() {
        fill();
        second.send("GET long");
        third.send("GET long");
        world.advance(900);
        assertThat(second.replies()).isEmpty();
        world.advance(200);
        assertThat(second.replies()).startsWith("-OOM");
        assertThat(third.replies()).startsWith("-OOM");
        assertThat(slow.isOpen()).isTrue();
    }

    @Test
    void shouldCloseWhoWaitsForRoomThatHeTakesHimself() {
        fill();
        slow.send("GET long");
        second.send("GET long");
        world.advance(1100);
        assertThat(slow.isOpen()).isFalse();
        room.mostBytes = Long.MAX_VALUE;
        world.advance(20);
        assertThat(second.take()).hasSizeGreaterThan(LONG);
    }

    @Test
    void shouldForgetWhoLeavesWhileHeWaits() {
        fill();
        second.send("GET long");
        third.send("GET long");
        second.hangUp();
        room.mostBytes = Long.MAX_VALUE;
        world.advance(20);
        assertThat(third.take()).hasSizeGreaterThan(LONG);
    }

    /** A write cannot be repeated, and an error would suggest that it had no effect. */
    @Test
    void shouldCloseWhoseWriteHasNoRoomForItsReply() {
        room.mostBytes = LONG - 1;
        assertThat(second.call("GETDEL long")).isEmpty();
        assertThat(second.isOpen()).isFalse();
        assertThat(third.call("STRLEN long")).isEqualTo(":0\\r\\n");
    }

    @Test
    void shouldLetTheNextTurnBeginALongReplyWhenThisOneWasLong() {
        byte[] requests = (EngineFixture.request("GET long") + EngineFixture.request("T.SLEEP 30"))
                .getBytes(StandardCharsets.US_ASCII);
        slow.connection().feed(requests, 0, requests.length);
        second.send("GET long");
        assertThat(second.replies()).isEmpty();
        world.advance(0);
        assertThat(second.take()).hasSizeGreaterThan(LONG);
    }
}
