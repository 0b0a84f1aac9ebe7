package io.clusterjar.engine.persistence.offheap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.persistence.rdb.MemoryBlobStore;
import io.clusterjar.engine.port.disk.BlobStore;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.CheckpointReader;
import io.clusterjar.engine.store.CheckpointWriter;
import io.clusterjar.engine.store.CorruptCheckpointException;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.DatabaseFootprint;
import io.clusterjar.engine.store.DatasetDigest;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.store.SetValue;
import io.clusterjar.engine.store.SortedSetValue;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a keyspace with off-heap values behaves like one on the heap. */
class BlobValueStoreTest {
    private final MemoryBlobStore blobs = new MemoryBlobStore();
    private final BlobValueStore offHeap =
            new BlobValueStore(blobs, () -> EncodingLimits.DEFAULT, RdbDialect.REDIS_7_2);
    private final SplittableRandom random = new SplittableRandom(5);

    private Keyspace offHeapKeyspace(long heapBytes) {
        Keyspace keys = new Keyspace(2, 7, false);
        keys.useOffHeap(offHeap, heapBytes);
        return keys;
    }

    private static byte[] bytes(String text) {
        return Bytes.latin1(text);
    }

    private byte[] text(int length) {
        byte[] text = new byte[length];
        for (int i = 0; i < length; i++) {
            text[i] = (byte) ('a' + random.nextInt(26));
        }
        return text;
    }

    /** A scan would return all elements again if the value became a listpack between two pages. */
    @Test
    void shouldKeepTableEncodingWhenSmallValueIsReadBack() {
        byte[] name = bytes("a");
        HashValue hash = new HashValue();
        hash.toTable();
        hash.set(name, name);
        SetValue set = new SetValue();
        set.add(name, 0, 1, EncodingLimits.TABLES_ONLY);
        SortedSetValue sorted = new SortedSetValue();
        sorted.toTable();
        sorted.put(name, 0, 1, 1, EncodingLimits.DEFAULT);

        assertThat(Stream.of(hash, set, sorted)
                        .map(value -> offHeap.get(offHeap.put(value)).encoding()))
                .containsExactly("hashtable", "hashtable", "skiplist");
    }

    @Test
    void shouldKeepOneLargeValueOnTheHeapWhileItIsWritten() {
        Keyspace keys = offHeapKeyspace(1000);
        Database db = keys.db(0);
        for (String key : new String[] {"a", "b"}) {
            db.put(bytes(key), StringValue.of(text(2_000_000)), false);
            keys.inlineValues();
            assertThat(db.find(bytes(key)).isOffHeap()).isTrue();
            change(db, bytes(key), text(10), 2);
            keys.inlineValues();
        }
        assertThat(db.find(bytes("a")).isOffHeap()).isTrue();

        for (int seconds = 0; seconds < 10; seconds++) {
            assertThat(db.find(bytes("b")).isOffHeap()).isFalse();
            keys.ageValues();
            keys.inlineValues();
        }

        assertThat(db.find(bytes("b")).isOffHeap()).isTrue();
        assertThat(((StringValue) db.find(bytes("b")).value()).lengthBytes()).isEqualTo(2_000_010);
    }

    private static void edit(KeyEntry entry, Value value) {
        value.makeWritable();
        entry.beforeModify();
    }

    /** Applies the same random changes to both keyspaces. */
    private void change(Keyspace onHeap, Keyspace offloaded, int steps) {
        for (int i = 0; i < steps; i++) {
            byte[] key = bytes("key-" + random.nextInt(300));
            byte[] text = text(random.nextInt(20) == 0 ? 40_000 : random.nextInt(300));
            int kind = random.nextInt(8);
            int db = random.nextInt(2);
            for (Keyspace keys : new Keyspace[] {onHeap, offloaded}) {
                change(keys.db(db), key, text, kind);
            }
            if (random.nextInt(3) == 0) {
                offloaded.inlineValues();
                offloaded.db(db).compact(random.nextInt(100));
            }
        }
    }

    private static void change(Database db, byte[] key, byte[] text, int kind) {
        KeyEntry entry = db.find(key);
        switch (kind) {
            case 0 -> db.remove(key);
            case 1 -> db.put(key, StringValue.of(text), true);
            case 2 -> {
                if (entry != null && entry.value() instanceof StringValue old) {
                    edit(entry, old);
                    old.append(text, 0, text.length);
                    db.updateSize(entry);
                }
            }
            case 3 -> {
                if (entry != null) {
                    db.setExpire(entry, 1_000_000 + text.length);
                }
            }
            case 4, 5 -> {
                if (entry != null && entry.value() instanceof HashValue hash) {
                    edit(entry, hash);
                    hash.set(bytes("field" + text.length % 40), text);
                    db.updateSize(entry);
                } else {
                    HashValue hash = new HashValue();
                    hash.set(bytes("field"), text);
                    db.put(key, hash, false);
                }
            }
            case 6 -> {
                if (entry != null && entry.value() instanceof ListValue list) {
                    edit(entry, list);
                    list.push(text.length % 2 == 0, text, 0, text.length);
                    db.updateSize(entry);
                } else {
                    ListValue list = new ListValue(-2);
                    list.push(true, text, 0, text.length);
                    db.put(key, list, true);
                }
            }
            default -> {
                if (entry != null) {
                    Value moved = entry.valueToMove();
                    db.remove(entry);
                    db.put(bytes("moved-" + text.length % 50), moved, false);
                }
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldMatchHeapKeyspaceWhenMostValuesAreOffHeap() {
        Keyspace onHeap = new Keyspace(2, 7, false);
        Keyspace offloaded = offHeapKeyspace(20_000);

        for (int round = 0; round < 20; round++) {
            change(onHeap, offloaded, 500);
            assertThat(new DatasetDigest().of(offloaded)).isEqualTo(new DatasetDigest().of(onHeap));
        }

        assertThat(offloaded.offHeapCount()).isGreaterThan(50);
        offloaded.clear();
        assertThat(blobs.count()).isZero();
    }

    @Test
    void shouldOffloadEachValueOnceWhenThereAreFew() {
        Keyspace onHeap = new Keyspace(2, 7, false);
        Keyspace offloaded = offHeapKeyspace(1_000_000);
        int used = 0;
        for (int length : new int[] {400_000, 400_000, 1_000_000}) {
            byte[] text = text(length);
            used++;
            for (Keyspace keys : new Keyspace[] {onHeap, offloaded}) {
                keys.db(0)
                        .put(bytes("key-" + used), StringValue.of(text), false)
                        .access(used);
            }
            offloaded.inlineValues();
        }

        assertThat(new DatasetDigest().of(offloaded)).isEqualTo(new DatasetDigest().of(onHeap));
    }

    @Test
    void shouldLeaveNothingBehindWhenAllKeysAreRemovedOneByOne() {
        Keyspace offloaded = offHeapKeyspace(20_000);
        change(new Keyspace(2, 7, false), offloaded, Tier.select(1000, 5000));

        for (Database db : offloaded.all()) {
            while (db.size() > 0) {
                db.remove(db.random(new io.clusterjar.engine.port.time.SeededRandom(1)));
            }
        }

        assertThat(blobs.count()).isZero();
        assertThat(offHeap.size()).isZero();
    }

    @Test
    void shouldKeepValuesOnHeapWhenStoreIsFull() {
        blobs.limit(50_000);
        Keyspace onHeap = new Keyspace(2, 7, false);
        Keyspace offloaded = offHeapKeyspace(1000);

        change(onHeap, offloaded, 3000);

        assertThat(new DatasetDigest().of(offloaded)).isEqualTo(new DatasetDigest().of(onHeap));
        assertThat(offloaded.prepareCheckpoint()).isFalse();
    }

    @Tag("slow")
    @Test
    void shouldStoreValueThatNeedsNestedChunkIndexes() {
        byte[] text = text(140_000_000);
        long reference = offHeap.put(text, 0, text.length);

        assertThat(((StringValue) offHeap.get(reference)).toBytes()).isEqualTo(text);
        offHeap.remove(reference);
        assertThat(blobs.count()).isZero();
    }

    // ---- checkpoint images

    private static byte[] image(Keyspace keys) {
        assertThat(keys.prepareCheckpoint()).isTrue();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CheckpointWriter out = new CheckpointWriter(bytes::write);
        keys.write(out);
        out.end();
        return bytes.toByteArray();
    }

    private void read(byte[] image, Keyspace into) {
        into.useOffHeap(offHeap, 20_000);
        into.read(
                new CheckpointReader(ByteSource.of(image), ByteSource.of(image), image.length, Memory.UNLIMITED),
                offHeap);
    }

    @Test
    @Tag("slow")
    void shouldResumeFromImageWrittenBetweenCommands() {
        Keyspace onHeap = new Keyspace(2, 7, false);
        Keyspace offloaded = offHeapKeyspace(20_000);
        change(onHeap, offloaded, 5000);
        byte[] image = image(offloaded);
        offHeap.beginCheckpoint();
        offHeap.commitCheckpoint();
        String digest = new DatasetDigest().of(onHeap);
        change(new Keyspace(2, 7, false), offloaded, 5000); // values that the image references must survive

        Keyspace restored = new Keyspace(2, 99, false);
        read(image, restored);
        offHeap.resume(restored.offHeapCount(), restored::forEachHandle, false);

        assertThat(new DatasetDigest().of(restored)).isEqualTo(digest);
        for (int round = 0; round < 5; round++) {
            change(onHeap, restored, 1000);
            assertThat(new DatasetDigest().of(restored)).isEqualTo(new DatasetDigest().of(onHeap));
        }
    }

    private static long redisBytes(Keyspace keys) {
        return keys.all().stream().mapToLong(Database::redisDataBytes).sum();
    }

    @Test
    void shouldCountKeysAndHeapValuesWhenAnImageWasRead() {
        Keyspace offloaded = offHeapKeyspace(0);
        for (int i = 0; i < 100; i++) {
            offloaded.db(0).put(bytes("short" + i), StringValue.of(text(20)), false);
            offloaded.db(0).put(bytes("count" + i), StringValue.of(i), false);
            offloaded.db(1).put(bytes("large" + i), StringValue.of(text(1000)), false);
        }
        for (int round = 0; round < 20; round++) {
            offloaded.inlineValues();
        }
        assertThat(offloaded.offHeapCount()).isEqualTo(100);
        Keyspace restored = new Keyspace(2, 7, false);
        read(image(offloaded), restored);
        restored.db(0).remove(bytes("short99")); // before the totals are rebuilt

        assertThat(DatabaseFootprint.smallIntegers(restored.db(0))).isEqualTo(100);
        assertThat(redisBytes(restored))
                .isEqualTo(redisBytes(offloaded) - 16 - 40)
                .isEqualTo(3 * 1520 + 100 * 40 - 56);
    }

    @Test
    void shouldCountNothingWhenAllKeysOfAnImageAreRemoved() {
        Keyspace offloaded = offHeapKeyspace(20_000);
        change(new Keyspace(2, 7, false), offloaded, Tier.select(500, 2000));
        Keyspace restored = new Keyspace(2, 7, false);
        read(image(offloaded), restored);
        assertThat(redisBytes(restored)).isPositive();

        change(new Keyspace(2, 7, false), restored, Tier.select(500, 2000));
        for (Database db : restored.all()) {
            db.forEachWhile(entry -> db.remove(entry.key()));
        }
        assertThat(redisBytes(restored)).isZero();
    }

    @Test
    void shouldRecogniseStoredValueWhenItReloadsInAnotherEncoding() {
        HashValue hash = new HashValue();
        for (int i = 0; i <= EncodingLimits.DEFAULT.hashMaxListpackEntries(); i++) { // as if the limit had been higher
            hash.set(bytes("field" + i), text(1));
        }
        long reference = offHeap.put(hash);

        assertThat(offHeap.matches(reference, hash)).isTrue();
        assertThat(offHeap.get(reference).encoding()).isEqualTo("hashtable");
        assertThat(offHeap.matches(reference, offHeap.get(reference))).isTrue();
        hash.set(bytes("field"), text(2));
        assertThat(offHeap.matches(reference, hash)).isFalse();
    }

    @Test
    void shouldRejectImageWhenAnyByteIsCorrupt() {
        Keyspace offloaded = offHeapKeyspace(1000);
        change(new Keyspace(2, 7, false), offloaded, 300);
        byte[] image = image(offloaded);

        int rounds = Tier.select(200, 2000);
        for (int i = 0; i < rounds; i++) {
            byte[] damaged = image.clone();
            damaged[random.nextInt(image.length)] ^= (byte) (1 << random.nextInt(8));
            assertThatThrownBy(() -> read(damaged, new Keyspace(2, 7, false)))
                    .isInstanceOf(CorruptCheckpointException.class);
        }
        byte[] cut = java.util.Arrays.copyOf(image, image.length - 1);
        assertThatThrownBy(() -> read(cut, new Keyspace(2, 7, false))).isInstanceOf(CorruptCheckpointException.class);
    }

    @Test
    void shouldReportMissingChunks() {
        Keyspace offloaded = offHeapKeyspace(0);
        offloaded.db(0).put(bytes("k"), StringValue.of(text(100)), false);
        offloaded.inlineValues();
        assertThat(offloaded.offHeapCount()).isOne();
        byte[] image = image(offloaded);
        blobs.dropChunk();

        Keyspace restored = new Keyspace(2, 7, false);
        read(image, restored);

        assertThatThrownBy(() -> offHeap.resume(restored.offHeapCount(), restored::forEachHandle, false))
                .isInstanceOf(BlobStore.CorruptBlobStoreException.class)
                .hasMessage("1 off-heap value chunks are missing");
    }
}
