package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BufferPoolTest {
    private final BufferPool pool = new BufferPool();

    @ParameterizedTest
    @CsvSource({
        "0, 4096",
        "4096, 4096",
        "4097, 8192",
        "12656, 16384",
        "65536, 65536",
        "65537, 65537",
        "1000000, 1000000"
    })
    void shouldReturnTheSmallestSufficientBuffer(int minimumBytes, int bytes) {
        assertThat(pool.acquire(minimumBytes)).hasSize(bytes);
    }

    @Test
    void shouldReuseAReleasedBuffer() {
        byte[] buffer = pool.acquire(5000);
        pool.release(buffer);

        assertThat(pool.acquire(4000)).isNotSameAs(buffer);
        assertThat(pool.acquire(8000)).isSameAs(buffer);
        assertThat(pool.acquire(8000)).isNotSameAs(buffer);
    }

    @Test
    void shouldNotPoolABufferOfAnotherSize() {
        byte[] foreign = new byte[5000];
        pool.release(foreign);
        pool.release(new byte[0]);

        assertThat(pool.acquire(4097)).isNotSameAs(foreign).hasSize(8192);
    }

    @Test
    void shouldPoolAtMostOneMegabytePerSize() {
        List<byte[]> taken = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            taken.add(pool.acquire(65536));
        }
        taken.forEach(pool::release);

        int reused = 0;
        for (int i = 0; i < 40; i++) {
            byte[] buffer = pool.acquire(65536);
            reused += taken.stream().anyMatch(one -> one == buffer) ? 1 : 0;
        }
        assertThat(reused).isEqualTo(16);
    }
}
