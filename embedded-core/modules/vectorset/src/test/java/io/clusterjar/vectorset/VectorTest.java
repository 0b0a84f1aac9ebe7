package io.clusterjar.vectorset;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the packed vectors with plain loops over their bytes. */
class VectorTest {
    private static final int MAX_DIMENSIONS = 130;

    private final SplittableRandom random = new SplittableRandom(1);

    private byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private Vector randomVector(Space space) {
        float[] values = new float[space.dimensions()];
        for (int i = 0; i < values.length; i++) {
            values[i] = random.nextFloat(-1, 1);
        }
        return space.encode(values);
    }

    @ParameterizedTest
    @EnumSource(Quantization.class)
    void shouldKeepItsBytesAndMeasureTheSameInBothDirections(Quantization quantization) {
        for (int dimensions = 1; dimensions <= MAX_DIMENSIONS; dimensions++) {
            Space space = new Space(dimensions, quantization);
            byte[] bytes = randomBytes(space.vectorBytes());
            Vector a = randomVector(space);
            Vector b = randomVector(space);

            assertThat(space.vectorOf(bytes, 1, 1).bytes()).isEqualTo(bytes);
            assertThat(a.probe().distanceTo(b)).isEqualTo(b.probe().distanceTo(a));
        }
    }

    @Test
    void shouldRoundAsRedisDoesWhenTheComponentsAreFloats() {
        for (int dimensions = 1; dimensions <= MAX_DIMENSIONS; dimensions++) {
            Space space = new Space(dimensions, Quantization.NOQUANT);
            Vector a = randomVector(space);
            Vector[] others = {randomVector(space), randomVector(space)};
            float[] products = new float[dimensions];
            for (int i = 0; i < dimensions; i++) {
                products[i] = Space.floatAt(a.bytes(), i) * Space.floatAt(others[1].bytes(), i);
            }
            float[] sums = new float[2];
            int at = 0;
            for (; at < dimensions / 8 * 8; at += 4) {
                sums[at / 4 % 2] += products[at] + products[at + 1] + products[at + 2] + products[at + 3];
            }
            for (; at < dimensions; at++) {
                sums[0] += products[at];
            }
            float[] distances = new float[1];

            a.probe().distancesTo(others, 1, 1, distances);

            assertThat(distances).containsExactly(1 - (sums[0] + sums[1]));
        }
    }

    @Test
    void shouldMultiplyEveryByteWhenTheLastWordIsPartial() {
        for (int dimensions = 1; dimensions <= MAX_DIMENSIONS; dimensions++) {
            assertProduct(randomBytes(dimensions), randomBytes(dimensions), 0.1f);
        }
    }

    @Test
    void shouldNotOverflowWhenTheLongestVectorHasOnlyTheLowestByte() {
        byte[] lowest = new byte[Space.MAX_DIMENSIONS];
        Arrays.fill(lowest, Byte.MIN_VALUE);

        assertProduct(lowest, lowest, 0.003f);
    }

    private static void assertProduct(byte[] a, byte[] b, float range) {
        long product = 0;
        for (int i = 0; i < a.length; i++) {
            product += (long) a[i] * b[i];
        }
        float step = range / ByteVector.STEPS;

        assertThat(new ByteVector(a, 1, range).probe().distanceTo(new ByteVector(b, 1, range)))
                .isEqualTo(1 - (float) product * (step * step));
    }
}
