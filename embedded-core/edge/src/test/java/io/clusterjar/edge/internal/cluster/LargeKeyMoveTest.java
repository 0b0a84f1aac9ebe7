package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.engine.site.slots.SlotRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** A list that travels as many commands arrives whole or not at all. Its empty name puts it into the first move. */
@Tag("slow")
class LargeKeyMoveTest {
    private static final int ELEMENTS = 3000;

    private final ResizedSite run = ResizedSite.growing(1, 0);
    private final ClusterNode source = run.site.nodes(0).get(0);
    private final ClusterNode target = run.site.nodes(1).get(0);

    @BeforeEach
    void moveAPart() {
        run.call(
                source,
                "EVAL",
                "for i = 1, ARGV[1] do redis.call('rpush', KEYS[1], i .. string.rep('x', 1000)) end",
                "1",
                "",
                "" + ELEMENTS);
        run.addLastMachine();
        while (run.call(target, "CLUSTER", "GETKEYSINSLOT", "0", "9").elements().stream()
                .noneMatch(key -> key.text().isEmpty())) {
            run.runTo(SlotRequest.WRITE, 0);
        }
    }

    @AfterEach
    void close() {
        run.close();
    }

    @ParameterizedTest
    @TieredSource(value = "1", addsLong = "0")
    void shouldHaveEachElementOnceAfterACrashOfEitherSide(int machine) {
        run.crash(machine, CrashMode.PROCESS);
        run.finish(2, -1);

        assertThat(run.call(target, "LLEN", "").text()).isEqualTo("" + ELEMENTS);
        assertThat(run.call(target, "LINDEX", "", "0").text()).startsWith("1x");
    }

    @Test
    void shouldDropTheRestOfAKeyThatTheTargetHasEvicted() {
        run.call(target, "CONFIG", "SET", "maxmemory-policy", "allkeys-lru", "maxmemory", "1");
        run.call(target, "PING");
        run.call(target, "CONFIG", "SET", "maxmemory", "0");
        run.forgetWrites();
        run.finish(2, -1);

        assertThat(run.call(target, "LLEN", "").text()).isEqualTo("0");
    }
}
