package io.clusterjar.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.base.Bytes;
import io.clusterjar.testing.Allocated;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("once")
@Tag("slow")
class LongStringTest {
    @Test
    void shouldAgreeWithAnArrayWhenChangedAtRandom() {
        for (int seed = 0; seed < 20; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            StringValue string = StringValue.of(Bytes.latin1("begin"));
            byte[] plain = Bytes.latin1("begin");
            for (int i = 0; i < 300; i++) {
                byte[] more = new byte[random.nextInt(1 << random.nextInt(18))];
                random.nextBytes(more);
                int at = random.nextInt(3) == 0
                        ? plain.length
                        : random.nextInt(Math.min(1 << 20, plain.length + 100_000));
                if (at == plain.length) {
                    string.append(more, 0, more.length);
                } else {
                    string.overwrite(at, more, 0, more.length);
                }
                plain = Arrays.copyOf(plain, Math.max(plain.length, at + more.length));
                System.arraycopy(more, 0, plain, at, more.length);
                assertThat(string.lengthBytes()).isEqualTo(plain.length);
                int from = random.nextInt(plain.length);
                int count = random.nextInt(plain.length - from + 1);
                assertThat(string.toBytes(from, count)).isEqualTo(Arrays.copyOfRange(plain, from, from + count));
                assertThat(string.byteAt(from)).isEqualTo(plain[from]);
            }
            assertThat(string.isChunked()).isTrue();
            assertThat(string.toBytes()).isEqualTo(plain);
            assertThat(string.buffer()).startsWith(plain);
            assertThat(string.copy().toBytes()).isEqualTo(plain);
            assertThat(string.encoding()).isEqualTo("raw");
        }
    }

    @Test
    void shouldHaveTheDigestOfItsBytesWithoutACopyOfThem() {
        Database db = new Keyspace(1, 1, false).db(0);
        KeyEntry plain = db.put(Bytes.latin1("plain"), StringValue.text(new byte[1 << 22]), false);
        KeyEntry chunked = db.put(Bytes.latin1("chunked"), StringValue.zeros(1 << 22), false);
        String digest = new Digest().of(plain);
        assertThat(Allocated.bytes(() -> assertThat(new Digest().of(chunked)).isEqualTo(digest)))
                .isLessThan(1 << 20);
    }

    @Test
    void shouldTakeNothingForWhatWasNeverWritten() {
        StringValue string = StringValue.zeros(1);
        long room = StringValue.roomToGrow(string, 1 << 29, 1);
        assertThat(room).isLessThan(300_000);
        string.widen(1 << 29);
        string.setByte((1 << 29) - 1, (byte) 1);
        assertThat(string.lengthBytes()).isEqualTo(1 << 29);
        assertThat(string.byteAt(12345)).isZero();
        assertThat(string.byteAt((1 << 29) - 1)).isEqualTo((byte) 1);
        assertThat(string.memoryBytes()).isLessThan(room);
    }
}
