package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.command.hash.HashCommands;
import io.clusterjar.engine.notification.KeyListener;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.scripting.ScriptingService;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.TableFullError;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the handling of an {@code OutOfMemoryError} during a command. */
class OutOfMemoryHandlerTest {
    private final EngineFixture fixture = new EngineFixture(List.of(), new HashCommands());

    /** A listener that throws on the next key change. */
    private static final class FailingListener implements KeyListener {
        private final OutOfMemoryError error;
        private boolean thrown;

        FailingListener(OutOfMemoryError error) {
            this.error = error;
        }

        @Override
        public void onChanged(Database db, byte[] key) {
            if (!thrown) {
                thrown = true;
                throw error;
            }
        }
    }

    private FailingListener failNextChange() {
        return failNextChange(new OutOfMemoryError("as if"));
    }

    private FailingListener failNextChange(OutOfMemoryError error) {
        FailingListener listener = new FailingListener(error);
        fixture.engine().dataset().keyEvents().add(listener).setEnabled(true);
        return listener;
    }

    /** Throws an {@code OutOfMemoryError} after the first execution of the command {@code name}. */
    private void failAfter(String name) {
        fixture.engine().callListeners().add(new CallListener() {
            private boolean thrown;

            @Override
            public void onCompleted(Connection caller, Command command, Args args, long spentNs) {
                if (!thrown && command.name().equals(name)) {
                    thrown = true;
                    throw new OutOfMemoryError("as if");
                }
            }
        });
    }

    private static void feed(Connection connection, String... args) {
        RespWriter out = new RespWriter();
        out.array(args.length);
        for (String word : args) {
            out.bulk(word.getBytes(StandardCharsets.US_ASCII));
        }
        connection.feed(out.buffer(), 0, out.length());
    }

    @Test
    void shouldReplyWithOomToClient() {
        EngineFixture.Client client = fixture.client();
        failNextChange();
        assertThat(client.call("SET k v")).startsWith("-OOM");
        assertThat(client.call("SET k v")).isEqualTo("+OK\\r\\n");
    }

    /** A full table leaves the value unchanged. Any other allocation failure may interrupt a modification. */
    @Test
    void shouldFailOnlyTheCommandWhenTableIsFull() {
        EngineFixture.Client client = fixture.client();
        client.call("HSET h f v");
        failNextChange(new TableFullError(1));
        assertThat(client.call("HSET h g v")).startsWith("-OOM");
        assertThat(client.call("HLEN h")).startsWith(":");

        failNextChange();
        assertThatThrownBy(() -> client.call("HSET h i v")).isInstanceOf(OutOfMemoryError.class);
    }

    /** Otherwise the next {@code EXEC} would repeat it, possibly for another user of a pooled connection. */
    @Test
    void shouldDiscardInterruptedTransaction() {
        EngineFixture.Client client = fixture.client();
        failAfter("incr");
        client.call("MULTI");
        client.call("INCR n");
        client.call("INCR m");
        assertThat(client.call("EXEC")).startsWith("-OOM");
        assertThat(client.call("EXEC")).startsWith("-ERR EXEC without MULTI");
        assertThat(client.call("MGET n m")).isEqualTo("*2\\r\\n$1\\r\\n1\\r\\n$-1\\r\\n");
    }

    @Test
    void shouldCrashWhenTransactionLeavesValuePartlyModified() {
        EngineFixture.Client client = fixture.client();
        client.call("HSET h f v");
        failNextChange();
        client.call("MULTI");
        client.call("HSET h g v");
        assertThatThrownBy(() -> client.call("EXEC"))
                .isInstanceOf(IllegalStateException.class)
                .hasCauseInstanceOf(OutOfMemoryError.class);
    }

    /** A script could catch the error and continue with the corrupt value. */
    @Test
    void shouldCrashWhenScriptLeavesValuePartlyModified() {
        new ScriptingService(
                fixture.engine().env(),
                fixture.engine().dataset(),
                fixture.engine().execution(),
                fixture.engine().conditions(),
                fixture.engine().commands(),
                fixture.engine().blockedClients(),
                fixture.engine().nestedCalls());
        EngineFixture.Client client = fixture.client();
        client.call("HSET h f v");
        failNextChange();
        assertThatThrownBy(() -> client.call("EVAL \"return pcall(redis.call, 'hset', 'h', 'g', 'v')\" 0"))
                .isInstanceOf(IllegalStateException.class)
                .hasCauseInstanceOf(OutOfMemoryError.class);
    }

    /** Otherwise the next call would receive the stale reply. */
    @Test
    void shouldDiscardReplyThatScriptDidNotReceive() {
        new ScriptingService(
                fixture.engine().env(),
                fixture.engine().dataset(),
                fixture.engine().execution(),
                fixture.engine().conditions(),
                fixture.engine().commands(),
                fixture.engine().blockedClients(),
                fixture.engine().nestedCalls());
        EngineFixture.Client client = fixture.client();
        client.call("SET k v");
        failAfter("strlen");
        assertThat(client.call("EVAL \"return redis.call('strlen', 'k')\" 0")).startsWith("-ERR not enough memory");
        assertThat(client.call("EVAL \"return redis.call('get', 'k')\" 0")).isEqualTo("$1\\r\\nv\\r\\n");
    }

    @Test
    void shouldPassErrorToPcall() {
        new ScriptingService(
                fixture.engine().env(),
                fixture.engine().dataset(),
                fixture.engine().execution(),
                fixture.engine().conditions(),
                fixture.engine().commands(),
                fixture.engine().blockedClients(),
                fixture.engine().nestedCalls());
        failAfter("strlen");
        assertThat(fixture.client().call("EVAL \"return {select(2, pcall(redis.call, 'strlen', 'k'))}\" 0"))
                .isEqualTo("*1\\r\\n$17\\r\\nnot enough memory\\r\\n");
    }

    /** The stream cannot continue after a lost command, so the replica needs a full resynchronisation. */
    @Test
    void shouldDropMasterLinkWhenReplicatedCommandFails() {
        Connection master = fixture.engine().clients().openMaster(fixture.client());
        FailingListener listener = failNextChange();
        feed(master, "SET", "missed", "1");
        feed(master, "SET", "behind", "2");

        assertThat(listener.thrown).isTrue();
        assertThat(master.closed).isTrue();
        assertThat(master.needsFullResync()).isTrue();
        assertThat(fixture.client().call("GET behind")).isEqualTo("$-1\\r\\n");
    }
}
