package io.clusterjar.engine.persistence.offheap;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.persistence.aof.AofPosition;
import io.clusterjar.engine.persistence.rdb.MemoryBlobStore;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.CheckpointReader;
import io.clusterjar.engine.store.CheckpointWriter;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.DatasetDigest;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens a key table in each checkpoint format. The tables have keys of all length ranges, TTLs, free blocks, dedicated
 * pages and a half-evacuated page. {@link #main} wrote each fixture with the code of its format.
 */
class CheckpointFormatsTest {
    private static final int KEYS = 2000;

    @ParameterizedTest
    @CsvSource({"3, false", "3, true", "4, false", "4, true"})
    void shouldBehaveLikeTheOriginalWhenReadFromAFixture(int format, boolean bySlot) throws IOException {
        Keyspace original = original(bySlot);
        Keyspace restored;
        try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream(fileName(format, bySlot)))) {
            restored = read(in.readAllBytes(), bySlot);
        }
        assertThat(describe(restored)).isEqualTo(describe(original));

        int lastSeed = Tier.select(2, 3);
        for (int seed = 2; seed <= lastSeed; seed++) {
            for (Keyspace keys : List.of(original, restored)) {
                change(keys, new Random(seed));
                while (keys.db(0).compact(1000)) {}
            }
            restored = read(image(restored), bySlot);
            assertThat(describe(restored)).isEqualTo(describe(original));
        }
    }

    /** Writes the fixtures of the current format. The arguments are their directory and the format's number. */
    public static void main(String[] args) throws IOException {
        for (boolean bySlot : new boolean[] {false, true}) {
            Path file = Path.of(args[0], fileName(Integer.parseInt(args[1]), bySlot));
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
                out.write(image(original(bySlot)));
            }
        }
    }

    private static String fileName(int format, boolean bySlot) {
        return "checkpoint-" + format + (bySlot ? "-cluster.gz" : "-standalone.gz");
    }

    private static Keyspace original(boolean bySlot) {
        Keyspace keys = new Keyspace(1, 7, bySlot);
        keys.useOffHeap(emptyStore(), Long.MAX_VALUE);
        change(keys, new Random(1));
        keys.db(0).compact(20);
        return keys;
    }

    private static BlobValueStore emptyStore() {
        return new BlobValueStore(new MemoryBlobStore(), () -> EncodingLimits.DEFAULT, RdbDialect.REDIS_7_2);
    }

    /** Writes each key twice, and then removes about half of them, so that the pages are sparse. */
    private static void change(Keyspace keys, Random random) {
        Database db = keys.db(0);
        for (int i = 0; i < 2 * KEYS; i++) {
            KeyEntry entry = db.put(key(i % KEYS), value(random), random.nextBoolean());
            entry.access(i);
            if (random.nextInt(3) == 0) {
                db.setExpire(entry, 4_000_000_000_000L + i);
            }
            keys.inlineValues();
        }
        for (int i = 10; i < KEYS; i++) {
            if (random.nextBoolean()) {
                db.remove(key(i));
            }
        }
    }

    private static byte[] key(int i) {
        if (i < 5) {
            return Bytes.latin1("k".repeat(i));
        }
        int padding = i < 10 ? 5000 * i : i % 10 == 0 ? 245 + i / 10 % 15 : i % 12;
        return Bytes.latin1(i + "x".repeat(padding));
    }

    private static Value value(Random random) {
        int kind = random.nextInt(10);
        if (kind == 0) {
            return StringValue.of(random.nextLong());
        }
        if (kind == 1) {
            HashValue hash = new HashValue();
            hash.set(Bytes.latin1("field"), Bytes.latin1("v".repeat(random.nextInt(60))));
            return hash;
        }
        int length = random.nextInt(kind < 4 ? 10 : kind < 9 ? 300 : 1300);
        return StringValue.of(Bytes.latin1("abc".repeat(length)));
    }

    private static byte[] image(Keyspace keys) {
        assertThat(keys.prepareCheckpoint()).isTrue();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CheckpointWriter out = new CheckpointWriter(bytes::write);
        new CheckpointHeader(new AofPosition("", 0), "", Map.of()).write(out);
        keys.write(out);
        out.end();
        return bytes.toByteArray();
    }

    private static Keyspace read(byte[] image, boolean bySlot) {
        CheckpointReader in =
                new CheckpointReader(ByteSource.of(image), ByteSource.of(image), image.length, Memory.UNLIMITED);
        CheckpointHeader.read(in);
        Keyspace keys = new Keyspace(1, 99, bySlot);
        BlobValueStore store = emptyStore();
        keys.useOffHeap(store, Long.MAX_VALUE);
        keys.read(in, store);
        return keys;
    }

    /** Lists the contents, and the order of the keys in the table, in their slots and among those with a TTL. */
    private static List<String> describe(Keyspace keys) {
        Database db = keys.db(0);
        List<String> lines = new ArrayList<>(List.of(new DatasetDigest().of(keys), "bytes " + db.redisDataBytes()));
        db.forEachWhile(entry -> {
            byte[] key = entry.key();
            assertThat(db.find(key)).matches(entry::isSameAs);
            List<String> slot = db.keysInSlot(Slots.slotOf(key, 0, key.length), KEYS).stream()
                    .map(Bytes::text)
                    .toList();
            return lines.add(Bytes.text(key) + " " + entry.access() + " " + entry.expireAtMs() + " " + slot);
        });
        for (int i = 0; i < db.expiresCount(); i++) {
            lines.add(Bytes.text(db.expiring(i).key()));
        }
        return lines;
    }
}
