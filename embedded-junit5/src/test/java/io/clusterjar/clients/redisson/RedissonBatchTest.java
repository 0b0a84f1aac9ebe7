package io.clusterjar.clients.redisson;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.redisson.api.BatchOptions;
import org.redisson.api.RBatch;
import org.redisson.api.RedissonClient;
import org.redisson.config.ReadMode;

/** Redisson implements {@code skipResult()} with {@code CLIENT REPLY}, also inside a transaction. */
class RedissonBatchTest {
    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // the batch skips the results
    void shouldExecuteAtomicBatchWhenResultsAreSkipped() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            RedissonClient redisson = RedissonClients.of(redis, Duration.ofSeconds(30), ReadMode.MASTER);
            try {
                for (BatchOptions.ExecutionMode mode : BatchOptions.ExecutionMode.values()) {
                    RBatch batch = redisson.createBatch(
                            BatchOptions.defaults().executionMode(mode).skipResult());
                    batch.getAtomicLong(mode.name()).incrementAndGetAsync();
                    batch.getAtomicLong(mode.name()).incrementAndGetAsync();

                    batch.execute();

                    assertThat(redisson.getAtomicLong(mode.name()).get())
                            .as("%s", mode)
                            .isEqualTo(2);
                }
            } finally {
                redisson.shutdown(0, 2, TimeUnit.SECONDS);
            }
        }
    }
}
