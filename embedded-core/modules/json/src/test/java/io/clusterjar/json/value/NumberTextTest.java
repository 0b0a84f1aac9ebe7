package io.clusterjar.json.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Tier;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NumberTextTest {
    @Tag("slow")
    @Test
    void shouldPrintTheNearestOfTheShortestDecimals() {
        Random random = new Random(1);
        for (int i = 0; i < 6000; i++) {
            double value = switch (i % 3) {
                case 0 -> Math.abs(Double.longBitsToDouble(random.nextLong()));
                case 1 -> random.nextDouble() * Math.pow(10, random.nextInt(32) - 13);
                default -> Math.scalb(1.0, i / 3 - 1074);
            };
            if (Double.isFinite(value)) {
                BigDecimal printed = new BigDecimal(NumberText.format(value, ElementType.F64));
                assertThat(printed).isEqualByComparingTo(shortest(value));
            }
        }
    }

    private static BigDecimal shortest(double value) {
        for (int digits = 1; ; digits++) {
            for (RoundingMode mode : List.of(RoundingMode.HALF_EVEN, RoundingMode.UP)) {
                BigDecimal rounded = new BigDecimal(value).round(new MathContext(digits, mode));
                if (Double.parseDouble(rounded.toString()) == value) {
                    return rounded;
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"F16", "BF16"})
    void shouldEncodeAndPrintSixteenBitFloatsWithoutLoss(ElementType type) {
        int stride = Tier.select(49, 7);
        for (int bits = 0; bits <= 0xffff; bits += stride) {
            double value = Cbor.decodeFloat(bits, type);
            if (Double.isFinite(value)) {
                assertThat(Cbor.encodeFloat(value, type)).isEqualTo(bits);
                assertThat(type.round(Double.parseDouble(NumberText.format(value, type))))
                        .isEqualTo(value);
            }
        }
    }

    @Test
    void shouldReadBackEveryNumberOfAnArray() {
        Random random = new Random(2);
        for (int i = 0; i < 3000; i++) {
            JsonArray array = new JsonArray();
            for (int n = 0; n < 3; n++) {
                array.add(new JsonDouble(
                        Math.scalb((double) random.nextInt(1 << random.nextInt(26)), -random.nextInt(12))));
            }
            assertThat(JsonParser.parse(JsonWriter.toBytes(array))).isEqualTo(array);
        }
    }
}
