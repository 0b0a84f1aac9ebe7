package io.clusterjar.engine.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;
import java.io.UncheckedIOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DumpPayloadTest {
    @Test
    void shouldFailWhenPayloadExceedsAvailableMemory() {
        byte[] noise = new byte[5 * Memory.SMALL_BYTES];
        new SplittableRandom(1).nextBytes(noise);
        Value value = StringValue.of(noise);
        assertThat(DumpPayload.encode(RdbDialect.REDIS_7_2, value)).hasSizeGreaterThan(noise.length);
        assertThatThrownBy(() -> DumpPayload.encode(RdbDialect.REDIS_7_2, value, true, bytes -> bytes < noise.length))
                .isInstanceOf(UncheckedIOException.class);
    }
}
