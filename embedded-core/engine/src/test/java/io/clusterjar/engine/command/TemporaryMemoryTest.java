package io.clusterjar.engine.command;

import static io.clusterjar.engine.util.Bytes.latin1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.command.hash.HashCommands;
import io.clusterjar.engine.command.hyperloglog.HyperLogLogCommands;
import io.clusterjar.engine.command.list.ListCommands;
import io.clusterjar.engine.command.set.SetCommands;
import io.clusterjar.engine.command.string.StringCommands;
import io.clusterjar.engine.command.zset.SortedSetCommands;
import io.clusterjar.testing.Allocated;
import io.clusterjar.testing.RespText;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that commands either allocate little temporary memory or reserve it first. */
class TemporaryMemoryTest {
    private static final int LIMIT_BYTES = 1_000_000;
    private static final int ELEMENTS = 4000;

    private final CallFixture node = new CallFixture(
            new GenericCommands(),
            new StringCommands(),
            new HashCommands(),
            new ListCommands(),
            new SetCommands(),
            new SortedSetCommands(),
            new HyperLogLogCommands());

    /** Stores a sparse 512 MB string that occupies about 512 KB. */
    @BeforeEach
    void storeALongString() {
        node.memoryBytes(LIMIT_BYTES);
        assertThat(node.run("SETRANGE long 536870911 x")).isEqualTo(":536870912\\r\\n");
    }

    @ParameterizedTest
    @CsvSource({
        "PFADD long a, -WRONGTYPE Key is not a valid HyperLogLog string value.",
        "PFCOUNT long, -WRONGTYPE Key is not a valid HyperLogLog string value.",
        "INCRBYFLOAT long 1, -ERR value is not a valid float",
        "LCS long long, '-ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len'",
    })
    void shouldNotMaterialiseSparseStringWhenPrefixSuffices(String request, String reply) {
        long bytes = Allocated.bytes(() -> assertThat(node.run(request)).isEqualTo(reply + "\\r\\n"));
        assertThat(bytes).isLessThan(LIMIT_BYTES);
    }

    @Test
    void shouldReturnRangeWithoutCopyingString() {
        byte[][] request = RespText.splitArgs("GETRANGE long 1 10000000");
        assertThat(Allocated.bytes(() -> node.run(request)))
                .as("the reply, and what the fixture returns of it")
                .isLessThan(2 * 10_000_000 + LIMIT_BYTES);
    }

    @Test
    void shouldReserveMemoryWhenMaterialisingSparseString() {
        node.run("RPUSH l long");
        node.run("SETRANGE long 0 \"HYLL\\x01\"");
        for (String request :
                new String[] {"SORT l BY *", "SORT l BY x GET *", "SORT l BY x GET * STORE d", "PFADD long a"}) {
            assertThat(node.run(request)).startsWith("-OOM"); // loads the classes, which also allocates
            long bytes = Allocated.bytes(() -> assertThat(node.run(request)).startsWith("-OOM"));
            assertThat(bytes).as(request).isLessThan(LIMIT_BYTES);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HKEYS h",
                "HSTRLEN h f1",
                "HRANDFIELD h",
                "HRANDFIELD h 2",
                "HRANDFIELD h 8",
                "HRANDFIELD h -2",
                "HSCAN h 0 MATCH none"
            })
    void shouldNotCopyUnrequestedHashValues(String request) {
        byte[] value = latin1("x".repeat(LIMIT_BYTES / 2));
        for (int i = 0; i < 10; i++) {
            node.run(latin1("HSET"), latin1("h"), latin1("f" + i), value);
        }
        byte[][] args = RespText.splitArgs(request);
        node.run(args); // loads the classes, which also allocates
        assertThat(Allocated.bytes(() -> node.run(args))).isLessThan(LIMIT_BYTES / 3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KEYS *",
                "SCAN 0 COUNT 4000",
                "HSCAN h 0 COUNT 4000",
                "SSCAN s 0 COUNT 4000",
                "ZSCAN z 0 COUNT 4000",
                "HRANDFIELD h 1300",
                "HRANDFIELD h 4000",
                "SRANDMEMBER s 1300",
                "SRANDMEMBER s 4000",
                "ZRANDMEMBER z 1300",
                "SPOP s 3000"
            })
    void shouldReserveMemoryWhileCollectingReply(String request) {
        fill("MSET", " k# v");
        fill("HSET h", " f# v");
        fill("SADD s", " m#");
        fill("ZADD z", " # m#");
        node.memoryBytes(60_000);
        assertThat(node.run(request)).startsWith("-OOM");
        assertThat(node.run("SCARD s")).isEqualTo(":" + ELEMENTS + "\\r\\n");
    }

    private void fill(String command, String element) {
        StringBuilder request = new StringBuilder(command);
        for (int i = 0; i < ELEMENTS; i++) {
            request.append(element.replace("#", Integer.toString(i)));
        }
        node.run(request.toString());
    }
}
