package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A backup pauses the writes of all shards, so that their snapshots belong together. */
@Tag("slow")
class BackupPauseTest extends TransferFixture {
    @Test
    void shouldHaveAStateThatExistedWhenEachRequestIsSlow() throws IOException {
        start(3);
        startWriter();
        beforeRequest = (node, request) -> site.run(request.equals("SNAPSHOT") ? 300 : 20);
        for (int i = 0; i < 3; i++) {
            long acknowledged = chain.writes();
            backUp();
            assertIsAStateThatExisted(acknowledged);
        }
        assertThat(chain.writes()).isGreaterThan(10L * ChainedWrites.KEYS);
    }
}
