package io.clusterjar.engine.scripting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.core.EngineFixture;
import io.clusterjar.engine.notification.KeyListener;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.lua.library.MathLibrary;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that an unexpected error in the Lua VM aborts only the script, while one in a command crashes the node. */
class ScriptInternalErrorsTest {
    private static final String NAME = "a".repeat(ScriptCache.HEX_DIGITS);

    private final EngineFixture fixture = new EngineFixture();
    private final ScriptingService scripts = new ScriptingService(
            fixture.engine().env(),
            fixture.engine().dataset(),
            fixture.engine().execution(),
            fixture.engine().conditions(),
            fixture.engine().commands(),
            fixture.engine().blockedClients(),
            fixture.engine().nestedCalls());

    private String call(String... args) {
        byte[][] bytes = Stream.of(args).map(Bytes::latin1).toArray(byte[][]::new);
        return Bytes.text(fixture.engine().inProcessCalls().execute(0, Args.of(bytes)));
    }

    /** Returns {@code redis.call}, for use by a Java function that runs as a script. */
    private LuaFunction redisCall() {
        LuaSandbox machine = new LuaSandbox(
                fixture.engine().env(),
                fixture.engine().commands(),
                fixture.engine().nestedCalls(),
                new MathLibrary(),
                scripts.runtime().runner()::current,
                false);
        LuaTable redis = (LuaTable) Objects.requireNonNull(machine.lua.globals().get("redis"));
        return (LuaFunction) Objects.requireNonNull(redis.get("call"));
    }

    private void add(JavaFunction script) {
        scripts.runtime().cache().add(new CompiledScript(NAME, Bytes.EMPTY, ScriptFlag.EVAL_COMPAT_MODE, script));
    }

    private static final class RecordingHandler extends Handler {
        private final List<LogRecord> records = new ArrayList<>();

        @Override
        public void publish(LogRecord record) {
            records.add(record);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    @Test
    void shouldAbortScriptAndLogWhenVmFails() {
        LuaFunction redisCall = redisCall();
        IllegalStateException error = new IllegalStateException("as if");
        add(call -> {
            call.invoke(redisCall, LuaString.of("set"), LuaString.of("k"), LuaString.of("v"));
            throw error;
        });
        Logger log = Logger.getLogger(LuaSandbox.class.getName());
        RecordingHandler handler = new RecordingHandler();
        log.addHandler(handler);
        log.setUseParentHandlers(false);
        try {
            assertThat(call("EVALSHA", NAME, "0"))
                    .startsWith("-ERR Script stopped by an internal error. Check server logs. script: ");
        } finally {
            log.setUseParentHandlers(true);
            log.removeHandler(handler);
        }

        assertThat(handler.records).singleElement().satisfies(record -> {
            assertThat(record.getLevel()).isEqualTo(Level.WARNING);
            assertThat(record.getThrown()).isSameAs(error);
            assertThat(record.getMessage()).contains(NAME);
        });
        assertThat(call("EVAL", "return redis.call('get', 'k')", "0"))
                .as("what it has written stays, as with any error")
                .isEqualTo("$1\r\nv\r\n");
    }

    @Test
    void shouldAbortScriptWhenVmRunsOutOfMemory() {
        add(call -> {
            throw new OutOfMemoryError("as if");
        });
        assertThat(call("EVALSHA", NAME, "0")).isEqualTo("-ERR not enough memory\r\n");
        assertThat(call("EVAL", "return 1", "0")).isEqualTo(":1\r\n");
    }

    /** The data may be inconsistent after such an error, so neither the client nor the script may continue. */
    @Test
    void shouldCrashNodeWhenCommandFails() {
        IllegalStateException error = new IllegalStateException("as if");
        fixture.engine()
                .dataset()
                .keyEvents()
                .add(new KeyListener() {
                    @Override
                    public void onChanged(Database db, byte[] key) {
                        throw error;
                    }
                })
                .setEnabled(true);
        assertThatThrownBy(() -> call("EVAL", "return pcall(redis.call, 'set', 'k', 'v')", "0"))
                .isSameAs(error);
    }
}
