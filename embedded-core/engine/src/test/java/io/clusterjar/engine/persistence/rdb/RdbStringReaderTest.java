package io.clusterjar.engine.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.testing.Tier;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RdbStringReaderTest {
    private static byte[] encode(Random random, int lengthBytes, boolean compress) {
        byte[] plain = new byte[lengthBytes];
        for (int i = 0; i < plain.length; i++) {
            plain[i] = i < 8190 || random.nextInt(200) == 0 ? (byte) random.nextInt() : plain[i - 8190];
        }
        RdbOutput out = new RdbOutput(null, compress, bytes -> true);
        out.string(plain);
        return out.toBytes();
    }

    private static RdbInput input(byte[] encoded) {
        return new RdbInput(ByteSource.of(encoded), bytes -> {});
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReadALongStringWithSmallAllocations(boolean compress) {
        byte[] encoded = encode(new Random(1), 3_000_001, compress);
        RdbInput in =
                new RdbInput(ByteSource.of(encoded), bytes -> assertThat(bytes).isLessThanOrEqualTo(1 << 16));

        assertThat(in.peek(0) == RdbFormat.LZF_STRING).isEqualTo(compress);
        assertThat(in.hasStringAbove(3_000_000)).isTrue();
        assertThat(in.hasStringAbove(3_000_001)).isFalse();
        assertThat(((StringValue) RdbStringReader.readValue(in)).toBytes())
                .isEqualTo(input(encoded).string());
    }

    @Test
    void shouldRefuseTheSameDamageAsTheReaderOfWholeStrings() {
        Random random = new Random(2);
        byte[] intact = encode(random, 70_000, true);
        int rounds = Tier.select(30, 300);
        for (int i = 0; i < rounds; i++) {
            byte[] damaged = intact.clone();
            damaged[1 + random.nextInt(i % 2 == 0 ? 12 : damaged.length - 1)] = (byte) random.nextInt();

            assertThat(outcome(() -> ((StringValue) RdbStringReader.readValue(input(damaged))).toBytes()))
                    .isEqualTo(outcome(() -> input(damaged).string()));
        }
    }

    private static String outcome(Supplier<byte[]> reader) {
        try {
            return "hash " + Arrays.hashCode(reader.get());
        } catch (CorruptRdbException e) {
            return "refused";
        }
    }
}
