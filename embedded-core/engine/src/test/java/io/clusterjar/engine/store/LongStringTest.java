package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Allocated;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LongStringTest {
    @Test
    @Tag("long")
    void shouldAgreeWithAnArrayWhenChangedAtRandom() {
        for (int seed = 0; seed < 20; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            StringValue string = StringValue.of(Bytes.latin1("begin"));
            byte[] flat = Bytes.latin1("begin");
            for (int i = 0; i < 300; i++) {
                byte[] more = new byte[random.nextInt(1 << random.nextInt(18))];
                random.nextBytes(more);
                int at =
                        random.nextInt(3) == 0 ? flat.length : random.nextInt(Math.min(1 << 20, flat.length + 100_000));
                if (at == flat.length) {
                    string.append(more, 0, more.length);
                } else {
                    string.overwrite(at, more, 0, more.length);
                }
                flat = Arrays.copyOf(flat, Math.max(flat.length, at + more.length));
                System.arraycopy(more, 0, flat, at, more.length);
                assertThat(string.lengthBytes()).isEqualTo(flat.length);
                int from = random.nextInt(flat.length);
                int count = random.nextInt(flat.length - from + 1);
                assertThat(string.toBytes(from, count)).isEqualTo(Arrays.copyOfRange(flat, from, from + count));
                assertThat(string.byteAt(from)).isEqualTo(flat[from]);
            }
            assertThat(string.isChunked()).isTrue();
            assertThat(string.toBytes()).isEqualTo(flat);
            assertThat(string.buffer()).startsWith(flat);
            assertThat(string.copy().toBytes()).isEqualTo(flat);
            assertThat(string.encoding()).isEqualTo("raw");
        }
    }

    @Test
    void shouldComputeDigestWithoutCopying() {
        Database db = new Keyspace(1, 1, false).db(0);
        KeyEntry flat = db.put(Bytes.latin1("plain"), StringValue.text(new byte[1 << 22]), false);
        KeyEntry chunked = db.put(Bytes.latin1("chunked"), StringValue.zeros(1 << 22), false);
        String digest = new DatasetDigest().of(flat);
        assertThat(Allocated.bytes(
                        () -> assertThat(new DatasetDigest().of(chunked)).isEqualTo(digest)))
                .isLessThan(1 << 20);
    }

    @Test
    @Tag("long")
    void shouldNotAllocateUnwrittenChunks() {
        StringValue string = StringValue.zeros(1);
        long growthBytes = StringValue.bytesNeededToGrow(string, 1 << 29, 1);
        assertThat(growthBytes).isLessThan(300_000);
        string.ensureLength(1 << 29);
        string.setByte((1 << 29) - 1, (byte) 1);
        assertThat(string.lengthBytes()).isEqualTo(1 << 29);
        assertThat(string.byteAt(12345)).isZero();
        assertThat(string.byteAt((1 << 29) - 1)).isEqualTo((byte) 1);
        assertThat(string.memoryBytes()).isLessThan(growthBytes);
    }
}
