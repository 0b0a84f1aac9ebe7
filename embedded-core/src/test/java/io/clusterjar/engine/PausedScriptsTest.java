package io.clusterjar.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.base.Memory;
import io.clusterjar.engine.EngineFixture.Client;
import io.clusterjar.engine.saving.Loading;
import io.clusterjar.engine.scripting.Scripts;
import io.clusterjar.persistence.Source;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests scripts that span several event-loop iterations, and their effect on other clients. */
class PausedScriptsTest {
    private final EngineFixture world = new EngineFixture(List.of("maxmemory=1200000"));
    private final Client client = world.client();
    private final Client other = world.client();
    private final Scripts scripts = new Scripts(world.engine());

    /** Starts a script on {@link #client} that runs {@code first}, works for 300 ms and returns {@code result}. */
    private void begin(String first, String result) {
        client.send("EVAL \"" + first + " for i = 1, 10 do redis.call('t.sleep', 30) end return " + result + "\" 0");
        assertThat(client.replies()).as("others have their turn").isEmpty();
    }

    @Test
    void shouldGoOnLaterWhereCommandsTakeTheirTime() {
        begin("", "1");
        world.advance(1000);
        assertThat(client.replies()).isEqualTo(":1\\r\\n");
    }

    @Test
    void shouldReplyWithOomWhenTheResultDoesNotFitInMemory() {
        Memory oneMegabyte = new Memory() {
            @Override
            public boolean lends(long bytes) {
                return bytes < 1_000_000;
            }

            @Override
            public boolean keeps(long bytes) {
                return true;
            }
        };
        EngineFixture small = new EngineFixture(oneMegabyte, List.of());
        Scripts unused = new Scripts(small.engine());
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
    void shouldServeWhoWouldHaveGivenUpMeanwhile() {
        other.send("T.TAKE k 100");
        begin("redis.call('set', 'k', 1)", "1");
        world.advance(1000);
        assertThat(other.replies()).isEqualTo("*2\\r\\n$1\\r\\nk\\r\\n$1\\r\\n1\\r\\n");
    }

    @Test
    void shouldLetOthersGiveUpAfterwards() {
        other.send("T.TAKE k 100");
        begin("", "1");
        world.advance(1000);
        assertThat(other.replies()).isEqualTo("*-1\\r\\n");
    }

    @Test
    void shouldGoOnAtOnceForSomebodyWhoCannotWait() {
        begin("", "1");
        scripts.hurry();
        world.engine().endTurn();
        assertThat(client.replies()).isEqualTo(":1\\r\\n");
    }

    /** Redis reads such a request only after the script ends, so monitors see it normally. */
    @Test
    void shouldShowMonitorsWhatCameMeanwhile() {
        Client monitor = world.client();
        monitor.connection().monitor(true);
        begin("", "1");
        other.send("SET x 1");
        world.advance(1000);
        assertThat(monitor.replies()).containsOnlyOnce("\"SET\" \"x\" \"1\"");
    }

    @Test
    void shouldAnswerThoughTheRoleHasChanged() {
        begin("", "1");
        world.engine().waiters().roleChanged();
        world.advance(1000);
        assertThat(client.replies()).isEqualTo(":1\\r\\n");
        assertThat(client.isOpen()).isTrue();
    }

    @Test
    void shouldSeeNoneOfTheDataThatAMasterSends() {
        byte[] empty = Arrays.copyOf("REDIS0011\u00ff".getBytes(StandardCharsets.ISO_8859_1), 18);
        Loading loading = new Loading(world.engine(), world.config());
        boolean[] loaded = new boolean[1];
        other.call("SET k 1");
        begin("", "redis.call('get', 'k')");
        loading.begin(Source.of(empty), Loading.Manner.IN_PLACE, true, (loader, error) -> loaded[0] = error == null);
        assertThat(loaded[0]).isFalse();
        world.advance(1000);
        assertThat(client.replies()).isEqualTo("$1\\r\\n1\\r\\n");
        assertThat(loaded[0]).isTrue();
        assertThat(other.call("GET k")).isEqualTo("$-1\\r\\n");
    }

    /** The OOM check uses the memory at the start of the script, not at the arrival of the pipeline. */
    @Test
    void shouldWriteWhereARequestBeforeItHasMadeRoom() {
        client.call("SET big " + "x".repeat(400_000));
        assertThat(client.call("SET k v")).startsWith("-OOM");
        client.raw(EngineFixture.request("T.DEL big")
                + EngineFixture.request("EVAL \"return redis.call('set', 'k', 'v')\" 0"));
        assertThat(client.replies()).isEqualTo(":1\\r\\n+OK\\r\\n");
    }
}
