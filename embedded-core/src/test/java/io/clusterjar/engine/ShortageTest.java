package io.clusterjar.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.command.hash.HashCommands;
import io.clusterjar.engine.keys.KeyListener;
import io.clusterjar.engine.scripting.Scripts;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.store.Database;
import io.clusterjar.store.TableFull;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the handling of an {@code OutOfMemoryError} during a command. */
class ShortageTest {
    private final EngineFixture world = new EngineFixture(List.of(), new HashCommands());

    /** A listener that throws on the next key change. */
    private static final class Shortage implements KeyListener {
        private final OutOfMemoryError error;
        private boolean over;

        Shortage(OutOfMemoryError error) {
            this.error = error;
        }

        @Override
        public void changed(Database db, byte[] key) {
            if (!over) {
                over = true;
                throw error;
            }
        }
    }

    private Shortage shortage() {
        return shortage(new OutOfMemoryError("as if"));
    }

    private Shortage shortage(OutOfMemoryError error) {
        Shortage shortage = new Shortage(error);
        world.engine().addKeyListener(shortage).listen(true);
        return shortage;
    }

    /** Throws an {@code OutOfMemoryError} after the first execution of the command {@code name}. */
    private void shortageAfter(String name) {
        world.engine().addCallListener(new CallListener() {
            private boolean over;

            @Override
            public void called(Connection caller, Command command, Args args, long spentNs) {
                if (!over && command.name().equals(name)) {
                    over = true;
                    throw new OutOfMemoryError("as if");
                }
            }
        });
    }

    private static void feed(Connection connection, String... words) {
        RespWriter out = new RespWriter();
        out.array(words.length);
        for (String word : words) {
            out.bulk(word.getBytes(StandardCharsets.US_ASCII));
        }
        connection.feed(out.buffer(), 0, out.length());
    }

    @Test
    void shouldRefuseTheCallOfAClient() {
        EngineFixture.Client client = world.client();
        shortage();
        assertThat(client.call("SET k v")).startsWith("-OOM");
        assertThat(client.call("SET k v")).isEqualTo("+OK\\r\\n");
    }

    /** A full table leaves the value unchanged. Any other allocation failure may interrupt a modification. */
    @Test
    void shouldRefuseOnlyTheCallWhenACollectionHasNoPlaceLeft() {
        EngineFixture.Client client = world.client();
        client.call("HSET h f v");
        shortage(new TableFull(1));
        assertThat(client.call("HSET h g v")).startsWith("-OOM");
        assertThat(client.call("HLEN h")).startsWith(":");

        shortage();
        assertThatThrownBy(() -> client.call("HSET h i v")).isInstanceOf(OutOfMemoryError.class);
    }

    /** Otherwise the next {@code EXEC} would repeat it, possibly for another user of a pooled connection. */
    @Test
    void shouldEndATransactionThatItCutsShort() {
        EngineFixture.Client client = world.client();
        shortageAfter("incr");
        client.call("MULTI");
        client.call("INCR n");
        client.call("INCR m");
        assertThat(client.call("EXEC")).startsWith("-OOM");
        assertThat(client.call("EXEC")).startsWith("-ERR EXEC without MULTI");
        assertThat(client.call("MGET n m")).isEqualTo("*2\\r\\n$1\\r\\n1\\r\\n$-1\\r\\n");
    }

    @Test
    void shouldLetNoTransactionHaveAValueThatIsHalfChanged() {
        EngineFixture.Client client = world.client();
        client.call("HSET h f v");
        shortage();
        client.call("MULTI");
        client.call("HSET h g v");
        assertThatThrownBy(() -> client.call("EXEC"))
                .isInstanceOf(IllegalStateException.class)
                .hasCauseInstanceOf(OutOfMemoryError.class);
    }

    /** A script could catch the error and continue with the corrupt value. */
    @Test
    void shouldLetNoScriptHaveAValueThatIsHalfChanged() {
        new Scripts(world.engine());
        EngineFixture.Client client = world.client();
        client.call("HSET h f v");
        shortage();
        assertThatThrownBy(() -> client.call("EVAL \"return pcall(redis.call, 'hset', 'h', 'g', 'v')\" 0"))
                .isInstanceOf(IllegalStateException.class)
                .hasCauseInstanceOf(OutOfMemoryError.class);
    }

    /** Otherwise the next call would receive the stale reply. */
    @Test
    void shouldForgetTheReplyThatAScriptHasNotGot() {
        new Scripts(world.engine());
        EngineFixture.Client client = world.client();
        client.call("SET k v");
        shortageAfter("strlen");
        assertThat(client.call("EVAL \"return redis.call('strlen', 'k')\" 0")).startsWith("-ERR not enough memory");
        assertThat(client.call("EVAL \"return redis.call('get', 'k')\" 0")).isEqualTo("$1\\r\\nv\\r\\n");
    }

    @Test
    void shouldTellAScriptThatCatchesIt() {
        new Scripts(world.engine());
        shortageAfter("strlen");
        assertThat(world.client().call("EVAL \"return {select(2, pcall(redis.call, 'strlen', 'k'))}\" 0"))
                .isEqualTo("*1\\r\\n$17\\r\\nnot enough memory\\r\\n");
    }

    /** The stream cannot continue after a lost command, so the replica needs a full resynchronisation. */
    @Test
    void shouldEndTheStreamOfTheMasterForGood() {
        Connection master = world.engine().openMaster(world.client());
        Shortage shortage = shortage();
        feed(master, "SET", "missed", "1");
        feed(master, "SET", "behind", "2");

        assertThat(shortage.over).isTrue();
        assertThat(master.closed).isTrue();
        assertThat(master.lostTrack()).isTrue();
        assertThat(world.client().call("GET behind")).isEqualTo("$-1\\r\\n");
    }
}
