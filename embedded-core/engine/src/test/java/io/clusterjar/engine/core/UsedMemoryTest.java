package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.command.list.ListCommands;
import io.clusterjar.engine.command.set.SetCommands;
import io.clusterjar.engine.command.stream.StreamCommands;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.scripting.ScriptingService;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Allocated;
import java.util.List;
import org.assertj.core.data.Offset;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that memory accounting follows every modification, including those that do not signal {@code WATCH}. */
@Tag("slow")
class UsedMemoryTest {
    private static final int COUNT = 2000;
    private static final String TEXT = "x".repeat(100);

    private final EngineFixture fixture = new EngineFixture(
            List.of(), new GenericCommands(), new ListCommands(), new SetCommands(), new StreamCommands());
    private final EngineFixture.Client client = clientOf(fixture);

    private static EngineFixture.Client clientOf(EngineFixture fixture) {
        new EngineCommands(fixture.engine()); // registers SELECT
        return fixture.client();
    }

    private static long bytesOfCopy(Database db) {
        Database copy = new Database(0, 1, false);
        db.forEachWhile(entry -> copy.put(entry.key(), entry.value().copy(), false) != null);
        copy.inlineValues();
        return copy.memoryBytes();
    }

    private void checkBytes() {
        Database db = fixture.engine().dataset().database(0);
        assertThat(db.memoryBytes()).isCloseTo(bytesOfCopy(db), Percentage.withPercentage(30));
    }

    @ParameterizedTest
    @ValueSource(strings = {"LTRIM l 0 9", "LPOP l 1990", "DEL l"})
    void shouldDecreaseWhenListShrinks(String request) {
        for (int i = 0; i < COUNT; i++) {
            client.call("RPUSH l " + TEXT + i);
        }
        checkBytes();
        client.call(request);
        checkBytes();
    }

    @Test
    void shouldFollowElementsFromListToList() {
        for (int i = 0; i < COUNT; i++) {
            client.call("RPUSH l " + TEXT + i);
        }
        for (int i = 0; i < COUNT; i++) {
            client.call("LMOVE l m LEFT RIGHT");
        }
        checkBytes();
    }

    @Test
    void shouldDecreaseImmediatelyWhenMostMembersArePopped() {
        for (int i = 0; i < 5 * COUNT; i++) {
            client.call("SADD s " + TEXT + i);
        }
        Database db = fixture.engine().dataset().database(0);
        client.call("SPOP s " + (5 * COUNT - 10));
        long reported = db.memoryBytes();
        client.call("SADD s another");
        assertThat(db.memoryBytes()).isCloseTo(reported, Percentage.withPercentage(5));
    }

    @Test
    void shouldCountPendingEntries() {
        client.call("XGROUP CREATE s g 0 MKSTREAM");
        for (int i = 1; i <= COUNT; i++) {
            client.call("XADD s " + i + " f v");
        }
        client.call("XREADGROUP GROUP g c COUNT " + COUNT + " STREAMS s >");
        checkBytes();
        for (int i = 1; i <= COUNT; i++) {
            client.call("XACK s g " + i);
        }
        checkBytes();
    }

    @Test
    void shouldFollowAKeyToADatabaseThatIsLarger() {
        client.call("SELECT 1");
        for (int i = 0; i < COUNT; i++) {
            client.call("RPUSH l" + i + " " + TEXT);
        }
        client.call("SELECT 0");
        long empty = fixture.engine().dataset().database(0).memoryBytes();
        client.call("RPUSH l " + TEXT);
        assertThat(client.call("MOVE l 1")).isEqualTo(":1\\r\\n");
        assertThat(fixture.engine().dataset().database(0).memoryBytes()).isCloseTo(empty, Offset.offset(100L));
    }

    @Test
    void shouldNotRetainLargeRequest() {
        client.call("MSET a 1 b 1");
        long before = Allocated.inUseBytes();
        client.call("MSET a 1 b " + "x".repeat(40_000_000));
        client.call("DEL b");
        assertThat(Allocated.inUseBytes() - before).isLessThan(20_000_000);
    }

    /** The next request may not arrive for hours. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET b %s PX 1",
                "MULTI; SET b %s PX 1; EXEC",
                "EVAL \"return {ok = 'OK', more = string.rep('x', 40000000)}\" 0"
            })
    void shouldReleaseLargeBuffersBeforeNextRequest(String requests) {
        new ScriptingService(
                fixture.engine().env(),
                fixture.engine().dataset(),
                fixture.engine().execution(),
                fixture.engine().conditions(),
                fixture.engine().commands(),
                fixture.engine().blockedClients(),
                fixture.engine().nestedCalls());
        client.call("EVAL \"return 1\" 0");
        long before = Allocated.inUseBytes();
        for (String request : requests.split("; ")) {
            assertThat(client.call(request.formatted("x".repeat(40_000_000)))).doesNotStartWith("-");
        }
        fixture.advance(1000);
        assertThat(fixture.engine().dataset().database(0).size()).isZero();
        assertThat(Allocated.inUseBytes() - before).isLessThan(20_000_000);
    }

    /** Those pages may be all that prevents new writes. */
    @Test
    void shouldReleasePagesOfDeletedKeysWhenMemoryIsLow() {
        boolean[] full = {false};
        Memory memory = new Memory() {
            @Override
            public boolean canAllocate(long bytes) {
                return true;
            }

            @Override
            public boolean canStore(long bytes) {
                return !full[0];
            }
        };
        EngineFixture small = new EngineFixture(memory, List.of());
        Database db = small.engine().dataset().database(0);
        for (int i = 0; i < 100_000; i++) {
            db.put(Bytes.latin1("key:" + i), StringValue.of(i), false);
        }
        for (int i = 0; i < 100_000; i++) {
            db.remove(Bytes.latin1("key:" + i));
        }
        full[0] = true;
        assertThat(small.client().call("SET a 1")).startsWith("-OOM");
        small.advance(200);
        assertThat(db.compact(1)).as("whether there is more to do").isFalse();
    }
}
