package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.util.Bytes;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CompressedListpackTest {
    @Test
    void shouldRoundTripByteForByte() {
        SplittableRandom random = new SplittableRandom(3);
        for (int round = 0; round < 2000; round++) {
            Listpack pack = new Listpack();
            String prefix = "b".repeat(random.nextInt(4) * random.nextInt(100));
            int integers = random.nextInt(4);
            for (int i = random.nextInt(40); i >= 0; i--) {
                pack.append(Bytes.latin1(
                        random.nextInt(3) < integers
                                ? "" + (random.nextLong() >> random.nextInt(64))
                                : prefix + "x".repeat(random.nextInt(random.nextInt(20) == 0 ? 6000 : 70))));
            }
            CompressedListpack folded = new CompressedListpack(pack);
            assertThat(folded.decompress().bytes()).as("round=%d", round).isEqualTo(pack.bytes());
            assertThat(folded.count()).isEqualTo(pack.count());
            assertThat(folded.lengthBytes()).isEqualTo(pack.lengthBytes());
            assertThat(folded.compressedBytes()).isLessThanOrEqualTo(pack.lengthBytes() + 1);
        }
    }
}
