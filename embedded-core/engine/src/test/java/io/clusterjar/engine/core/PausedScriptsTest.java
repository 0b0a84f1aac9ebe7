package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.core.EngineFixture.Client;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.snapshot.SnapshotLoader;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.scripting.ScriptingService;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests scripts that span several event-loop iterations, and their effect on other clients. */
class PausedScriptsTest {
    private final EngineFixture fixture = new EngineFixture(List.of("maxmemory=1200000"));
    private final Client client = fixture.client();
    private final Client other = fixture.client();
    private final ScriptingService scripts = new ScriptingService(
            fixture.engine().env(),
            fixture.engine().dataset(),
            fixture.engine().execution(),
            fixture.engine().conditions(),
            fixture.engine().commands(),
            fixture.engine().blockedClients(),
            fixture.engine().nestedCalls());

    /** Starts a script on {@link #client} that runs {@code first}, works for 300 ms and returns {@code result}. */
    private void startScript(String first, String result) {
        client.send("EVAL \"" + first + " for i = 1, 10 do redis.call('t.sleep', 30) end return " + result + "\" 0");
        assertThat(client.replies()).as("others have their turn").isEmpty();
    }

    @Test
    void shouldPauseAndResumeWhenCommandsAreSlow() {
        startScript("", "1");
        fixture.advance(1000);
        assertThat(client.replies()).isEqualTo(":1\\r\\n");
    }

    @Test
    void shouldReplyWithOomWhenTheResultDoesNotFitInMemory() {
        Memory oneMegabyte = new Memory() {
            @Override
            public boolean canAllocate(long bytes) {
                return bytes < 1_000_000;
            }

            @Override
            public boolean canStore(long bytes) {
                return true;
            }
        };
        EngineFixture small = new EngineFixture(oneMegabyte, List.of());
        ScriptingService _ = new ScriptingService(
                small.engine().env(),
                small.engine().dataset(),
                small.engine().execution(),
                small.engine().conditions(),
                small.engine().commands(),
                small.engine().blockedClients(),
                small.engine().nestedCalls());
        Client reader = small.client();

        reader.send(
                "EVAL \"redis.call('t.sleep', 30) redis.call('t.sleep', 30) local v, r = string.rep('x', 100000), {}"
                        + " for i = 1, 40 do r[i] = v end return r\" 0");
        assertThat(reader.replies()).as("the script is paused").isEmpty();
        small.advance(1000);

        assertThat(reader.replies()).startsWith("-OOM ");
    }

    /** In Redis, blocked clients do not time out while a script runs. */
    @Test
    void shouldServeBlockedClientWhoseTimeoutPassedDuringScript() {
        other.send("T.TAKE k 100");
        startScript("redis.call('set', 'k', 1)", "1");
        fixture.advance(1000);
        assertThat(other.replies()).isEqualTo("*2\\r\\n$1\\r\\nk\\r\\n$1\\r\\n1\\r\\n");
    }

    @Test
    void shouldTimeOutBlockedClientsAfterScript() {
        other.send("T.TAKE k 100");
        startScript("", "1");
        fixture.advance(1000);
        assertThat(other.replies()).isEqualTo("*-1\\r\\n");
    }

    @Test
    void shouldResumeImmediatelyWhenCallerCannotWait() {
        startScript("", "1");
        scripts.drain();
        fixture.engine().endIteration();
        assertThat(client.replies()).isEqualTo(":1\\r\\n");
    }

    /** Redis reads such a request only after the script ends, so monitors see it normally. */
    @Test
    void shouldShowMonitorsCommandsDelayedByScript() {
        Client monitor = fixture.client();
        monitor.connection().setMonitor(true);
        startScript("", "1");
        other.send("SET x 1");
        fixture.advance(1000);
        assertThat(monitor.replies()).containsOnlyOnce("\"SET\" \"x\" \"1\"");
    }

    @Test
    void shouldAnswerThoughTheRoleHasChanged() {
        startScript("", "1");
        fixture.engine().blockedClients().onRoleChanged();
        fixture.advance(1000);
        assertThat(client.replies()).isEqualTo(":1\\r\\n");
        assertThat(client.isOpen()).isTrue();
    }

    @Test
    void shouldDeferLoadingUntilScriptEnds() {
        byte[] empty = Arrays.copyOf("REDIS0011\u00ff".getBytes(StandardCharsets.ISO_8859_1), 18);
        SnapshotLoader loading = new SnapshotLoader(
                fixture.engine().env(),
                fixture.engine().dataset(),
                fixture.engine().conditions(),
                fixture.engine().blockedClients(),
                fixture.engine().nestedCalls());
        boolean[] loaded = new boolean[1];
        other.call("SET k 1");
        startScript("", "redis.call('get', 'k')");
        loading.start(
                ByteSource.of(empty),
                SnapshotLoader.Mode.FLUSH_FIRST,
                RdbCompatibility.DEFAULT,
                (loader, error) -> loaded[0] = error == null);
        assertThat(loaded[0]).isFalse();
        fixture.advance(1000);
        assertThat(client.replies()).isEqualTo("$1\\r\\n1\\r\\n");
        assertThat(loaded[0]).isTrue();
        assertThat(other.call("GET k")).isEqualTo("$-1\\r\\n");
    }

    /** The OOM check uses the memory at the start of the script, not at the arrival of the pipeline. */
    @Test
    void shouldAllowWriteWhenEarlierRequestFreedMemory() {
        client.call("SET big " + "x".repeat(400_000));
        assertThat(client.call("SET k v")).startsWith("-OOM");
        client.raw(EngineFixture.request("T.DEL big")
                + EngineFixture.request("EVAL \"return redis.call('set', 'k', 'v')\" 0"));
        assertThat(client.replies()).isEqualTo(":1\\r\\n+OK\\r\\n");
    }
}
