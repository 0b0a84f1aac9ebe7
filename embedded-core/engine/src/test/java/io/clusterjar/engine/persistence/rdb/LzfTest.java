package io.clusterjar.engine.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Tier;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LzfTest {
    private final Lzf lzf = new Lzf();

    @Test
    void shouldRoundTripRandomInput() {
        SplittableRandom random = new SplittableRandom(4);
        int compressed = 0;
        int rounds = Tier.select(600, 3000);
        for (int i = 0; i < rounds; i++) {
            byte[] in = new byte[3 + random.nextInt(random.nextInt(10) == 0 ? 20_000 : 300)];
            int letters = 1 + random.nextInt(30);
            for (int j = 0; j < in.length; j++) {
                in[j] = (byte) random.nextInt(letters);
            }
            byte[] out = new byte[in.length];
            int offset = random.nextInt(3);
            byte[] shifted = new byte[in.length + 5];
            System.arraycopy(in, 0, shifted, offset, in.length);
            int size = lzf.compress(shifted, offset, in.length, out, in.length - 4);
            byte[] again = new byte[in.length];
            assertThat(new Lzf().compress(in, 0, in.length, again, in.length - 4)) // a fresh compressor
                    .isEqualTo(size);
            assertThat(again).isEqualTo(out);
            if (size > 0) {
                compressed++;
                byte[] back = new byte[in.length];
                assertThat(Lzf.decompress(out, 0, size, back)).isTrue();
                assertThat(back).isEqualTo(in);
                assertThat(Lzf.isPlausible(size, in.length)).isTrue();
            }
        }
        assertThat(compressed).isGreaterThan(rounds / 6);
    }

    @Test
    void shouldStayInBoundsWhenInputIsCorrupt() {
        SplittableRandom random = new SplittableRandom(8);
        byte[] text = "to be or not to be, to be or not to be, to be or not to be; that is the question; to be"
                .getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        byte[] out = new byte[text.length];
        int size = lzf.compress(text, 0, text.length, out, text.length - 4);
        int rejected = 0;
        for (int i = 0; i < 10_000; i++) {
            byte[] damaged = Arrays.copyOf(out, size);
            damaged[random.nextInt(size)] = (byte) random.nextInt(256);
            rejected += Lzf.decompress(damaged, 0, random.nextInt(size + 1), new byte[text.length]) ? 0 : 1;
        }
        assertThat(rejected).isGreaterThan(5000);
    }
}
