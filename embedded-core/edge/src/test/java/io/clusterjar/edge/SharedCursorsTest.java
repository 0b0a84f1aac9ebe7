package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedCursorsTest {
    /** A scan must also continue on a machine of another release, so the page is pinned. */
    @Test
    void shouldReturnTheSamePageOfACollectionOnEveryMachine(@TempDir Path directory) {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            edge.client().execute("EVAL", "for i = 1, 1000 do redis.call('SADD', KEYS[1], 'e' .. i) end", "1", "s");

            assertThat(edge.client().execute("SSCAN", "s", "5", "COUNT", "3"))
                    .isEqualTo(List.of("773", List.of("e381", "e121", "e741")));
        }
    }
}
