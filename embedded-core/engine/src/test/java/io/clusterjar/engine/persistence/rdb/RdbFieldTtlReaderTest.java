package io.clusterjar.engine.persistence.rdb;

import static io.clusterjar.engine.util.Bytes.latin1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.testing.Tier;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads payloads of the real servers, and damaged ones. */
class RdbFieldTtlReaderTest {
    private static @Nullable Value read(RdbDialect dialect, byte[] bytes) {
        RdbInput in = new RdbInput(bytes, bytes.length, size -> {});
        in.dialect(dialect);
        return RdbValueReader.read(in, in.raw(), EncodingLimits.DEFAULT);
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS_7_4, 1800409452a30300000201016103332e3500016203332e35",
        "REDIS_8_8, 190030ef7dba020000c3252c112c00000009008161020201f400409452a303200f0381630203e0030e0062201d020001ff",
        "VALKEY_9_1, 1602016103332e3500409452a3030000016203332e35ffffffffffffffff"
    })
    void shouldReadPayloadAndFailCleanlyWhenAnyByteChanges(RdbDialect dialect, String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        assertThat(read(dialect, bytes)).isInstanceOfSatisfying(HashValue.class, hash -> {
            assertThat(hash.expiryMs(latin1("a"))).isEqualTo(4_000_000_000_000L);
            assertThat(hash.expiryMs(latin1("b"))).isEqualTo(-1);
        });
        int stride = Tier.select(17, 1); // both reach 0 and 255
        for (int at = 1; at < bytes.length; at++) {
            for (int value = 0; value < 256; value += stride) {
                byte[] damaged = bytes.clone();
                damaged[at] = (byte) value;
                try {
                    if (read(dialect, damaged) instanceof HashValue hash) {
                        hash.expiredFields(Long.MAX_VALUE, Integer.MAX_VALUE)
                                .forEach(field -> assertThat(hash.remove(field)).isTrue());
                    }
                } catch (CorruptRdbException refused) {
                    assertThat(refused.getMessage()).isNotEmpty();
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS_7_2, 18010000000000000001010161 0162, unknown type",
        "VALKEY_9_1, 18010000000000000001010161 0162, unknown type",
        "REDIS_7_2, 1601 00 0161 0162, unknown type",
        "REDIS_7_4, 18ffffffffffffffff 01 01 0161 0162, earliest",
        "REDIS_7_4, 180100000000000000 01 817fffffffffffffff 0161 0162, expiry time",
        "REDIS_7_4, 180100000000000000 02 01 0161 0162 00 0161 0162, duplicate",
        "REDIS_7_4, 190000000000000000 0d 0d000000 0200 816102 816202 ff, incomplete",
        "REDIS_7_4, 190000000000000000 10 10000000 0300 816102 816202 816302 ff, expiry time",
        "VALKEY_9_1, 1601 0161 0162 feffffffffffffff, expiry time"
    })
    void shouldRefusePayloadWhenItIsInvalid(RdbDialect dialect, String hex, String reason) {
        assertThatThrownBy(() -> read(dialect, HexFormat.of().parseHex(hex.replace(" ", ""))))
                .isInstanceOf(CorruptRdbException.class)
                .hasMessageContaining(reason);
    }
}
