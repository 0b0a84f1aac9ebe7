package io.clusterjar.engine.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.FunctionLibraries;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RdbReaderTest {
    private static final long NOW_MS = 1_700_000_000_000L;

    private static final String HEAD = "524544495330303131"; // REDIS0011

    private static Keyspace filled() {
        Keyspace keyspace = new Keyspace(2, 1, false);
        for (int i = 0; i < 50; i++) {
            keyspace.db(i & 1).put(Bytes.latin1("k" + i), StringValue.of(Bytes.latin1("value".repeat(i))), false);
        }
        HashValue hash = new HashValue();
        for (int i = 0; i < 100; i++) {
            hash.set(Bytes.latin1("f" + i), Bytes.latin1("v" + i * i));
        }
        KeyEntry entry = keyspace.db(0).put(Bytes.latin1("hash"), hash, false);
        keyspace.db(0).setExpire(entry, NOW_MS + 5000);
        return keyspace;
    }

    private static byte[] file() {
        return RdbBytes.of(
                filled(), List.of(Bytes.latin1("#!lua name=x\n")), ServerConfig.redisDefaults(ServerProfile.REDIS_7_2));
    }

    private static RdbLoader loader(Keyspace keyspace, long nowMs, boolean keepExpired) {
        return new RdbLoader(keyspace, new FunctionLibraries(), EncodingLimits.DEFAULT, nowMs, keepExpired);
    }

    private static RdbLoader load(byte[] file) {
        RdbLoader loader = loader(new Keyspace(2, 1, false), NOW_MS, false);
        RdbReader.readAll(file, loader, EncodingLimits.DEFAULT);
        return loader;
    }

    @Test
    void shouldReadByteByByte() {
        byte[] file = file();
        RdbLoader loader = loader(new Keyspace(2, 1, false), NOW_MS, false);
        ByteSource source = RdbBytes.chunked(file, () -> 1);
        assertThat(new RdbReader(source, loader, EncodingLimits.DEFAULT).read()).isEqualTo(file.length);
        assertThat(loader.loaded()).isEqualTo(51);
    }

    @Test
    void shouldNotConsumeBytesAfterEndOfFile() {
        byte[] file = file();
        byte[] longer = Arrays.copyOf(file, file.length + 7);
        RdbReader reader = new RdbReader(
                ByteSource.of(longer), loader(new Keyspace(2, 1, false), 0, true), EncodingLimits.DEFAULT);
        assertThat(reader.read()).isEqualTo(file.length);
        assertThat(reader.unconsumed()).hasSize(7);
    }

    @Test
    void shouldReadValuesLargerThanReadBuffer() {
        SplittableRandom random = new SplittableRandom(3);
        Keyspace keyspace = new Keyspace(1, 1, false);
        byte[] noise = new byte[300_000];
        random.nextBytes(noise);
        keyspace.db(0).put(Bytes.latin1("noise"), StringValue.of(noise), false);
        byte[] half = Arrays.copyOf(noise, 600_000); // compresses to half its size
        keyspace.db(0).put(Bytes.latin1("half"), StringValue.of(half), false);
        byte[] file = RdbBytes.of(keyspace);
        Keyspace other = new Keyspace(1, 1, false);
        ByteSource source = RdbBytes.chunked(file, () -> 1 + random.nextInt(100_000));
        new RdbReader(source, loader(other, 0, true), EncodingLimits.DEFAULT).read();
        assertThat(file.length).isBetween(600_000, 620_000);
        assertThat(RdbBytes.of(other)).isEqualTo(file);
    }

    @Test
    void shouldRefuseEveryTruncatedFile() {
        byte[] file = file();
        int stride = Tier.select(7, 1);
        for (int length = 0; length < file.length; length += stride) {
            byte[] cut = Arrays.copyOf(file, length);
            assertThatThrownBy(() -> load(cut)).isInstanceOf(CorruptRdbException.class);
        }
    }

    @Test
    @Tag("slow")
    @Timeout(60)
    void shouldThrowOnlyCorruptRdbWhenFileIsCorrupt() {
        SplittableRandom random = new SplittableRandom(6);
        byte[] file = file();
        int rejected = 0;
        int rounds = Tier.isLong() ? 20_000 : 5_000;
        for (int i = 0; i < rounds; i++) {
            byte[] damaged = file.clone();
            for (int j = random.nextInt(3); j >= 0; j--) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
            }
            try {
                load(damaged);
            } catch (CorruptRdbException expected) {
                assertThat(expected.offset()).isBetween(0L, (long) file.length);
                rejected++;
            }
        }
        assertThat(rejected).isGreaterThan(rounds * 19 / 20);
    }

    @ParameterizedTest
    @CsvSource({
        "'',0",
        "4142434445303031310a,0",
        "524544495330303133ff,5", // no signature; version 13
        HEAD + "f6,9", // pre-release opcode
        HEAD + "0f016b,12",
        HEAD + "13016b,12",
        HEAD + "15016b,12", // streams
        HEAD + "07016b,12",
        HEAD + "16016b,12",
        HEAD + "08016b,12", // modules, newer hashes, unused type
        HEAD + "00016bffffffff,12", // unknown string encoding
        HEAD + "00016b81ffffffffffffffff,12", // declared length out of range
        HEAD + "00016bc3058000bfffff0000000000,12" // implausible uncompressed length
    })
    void shouldReportOffsetOfCorruptByte(String hex, long offset) {
        assertThatThrownBy(() -> load(HexFormat.of().parseHex(hex)))
                .isInstanceOf(CorruptRdbException.class)
                .hasMessageEndingWith("at byte " + offset);
    }

    @Test
    void shouldReadRedis8FilesAndReportUnsupportedTypes() {
        String file = "524544495330303132" + "fe00" + "f4050201" + "00016bc007"; // slot info and a key
        RdbLoader loader = load(HexFormat.of().parseHex(file + "ff0000000000000000"));
        assertThat(loader.loaded()).isEqualTo(1);
        assertThatThrownBy(() -> load(HexFormat.of().parseHex(file + "190168")))
                .isInstanceOf(CorruptRdbException.class)
                .hasMessageContainingAll(
                        "type 25", "select ServerVersion.REDIS_7_4", "--server-version redis-7.4", "at byte 23");
    }

    @Test
    void shouldSkipModuleDataAndReadExpiryInSeconds() {
        List<String> seen = new ArrayList<>();
        String rdb = HEAD + "f7010202" + "018000000005" + "0203" + "0503616263" + "040000000000000000" + "0300000000"
                + "00" // module data
                + "fe01" + "fd01000000" + "f905" + "00016bc007" // expires 1 s after the epoch, frequency 5
                + "fc0200000000000000" + "f807" + "00016cc008"
                + "ff0000000000000000";
        RdbReader.readAll(
                HexFormat.of().parseHex(rdb),
                (db, key, value, at, idle, frequency) ->
                        seen.add(db + Bytes.text(key) + " " + at + " " + idle + " " + frequency),
                EncodingLimits.DEFAULT);
        assertThat(seen).containsExactly("1k 1000 -1 5", "1l 2 7 -1");
    }

    @Test
    void shouldCountIdleTimeFromLoadUnlessStored() {
        Keyspace keyspace = new Keyspace(1, 1, false);
        String keys = "00016ac007" + "f905" + "00016bc007" + "f807" + "00016cc008"; // no metadata, LFU, LRU
        RdbLoader loader = loader(keyspace, NOW_MS, false);
        RdbReader.readAll(HexFormat.of().parseHex(HEAD + keys + "ff0000000000000000"), loader, EncodingLimits.DEFAULT);
        int nowSeconds = (int) (NOW_MS / 1000);
        assertThat(Stream.of("j", "k", "l")
                        .map(key -> keyspace.db(0).find(Bytes.latin1(key)).access()))
                .containsExactly(nowSeconds, nowSeconds, nowSeconds - 7);
    }

    @Test
    void shouldSkipExpiredKeysUnlessKept() {
        byte[] file = file();
        RdbLoader late = loader(new Keyspace(2, 1, false), NOW_MS + 5001, false);
        RdbReader.readAll(file, late, EncodingLimits.DEFAULT);
        assertThat(late.loaded()).isEqualTo(50);
        assertThat(late.expired()).hasSize(1);
        RdbLoader replica = loader(new Keyspace(2, 1, false), NOW_MS + 5001, true);
        RdbReader.readAll(file, replica, EncodingLimits.DEFAULT);
        assertThat(replica.loaded()).isEqualTo(51);
    }

    @Test
    void shouldRejectUnknownDatabaseAndDuplicateKey() {
        byte[] file = file();
        RdbLoader small = loader(new Keyspace(1, 1, false), NOW_MS, false);
        assertThatThrownBy(() -> RdbReader.readAll(file, small, EncodingLimits.DEFAULT))
                .isInstanceOf(CorruptRdbException.class)
                .hasMessageContaining("database 1 is out of range for databases=1");
        String twice = HEAD + "00016bc007" + "00016bc007" + "ff0000000000000000";
        assertThatThrownBy(() -> load(HexFormat.of().parseHex(twice)))
                .isInstanceOf(CorruptRdbException.class)
                .hasMessageContaining("duplicate key 'k' at byte 14");
    }
}
