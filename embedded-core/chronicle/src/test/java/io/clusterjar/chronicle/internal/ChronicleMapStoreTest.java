package io.clusterjar.chronicle.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.disk.BlobStore;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ChronicleMapStoreTest {
    @TempDir
    Path directory;

    private final SplittableRandom random = new SplittableRandom(3);
    private final Map<Long, byte[]> expected = new TreeMap<>();
    private BlobStore.Opener opener;

    @BeforeEach
    void open() {
        opener = new ChronicleBlobStores().opener(directory.toString(), 1000, 1000);
    }

    @AfterEach
    void close() {
        if (opener != null) {
            opener.close();
        }
    }

    private void put(BlobStore blobs, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        long number = blobs.put(bytes, 0, length);
        assertThat(number).isGreaterThan(0);
        expected.put(number, bytes);
    }

    private void removeSome(BlobStore blobs, int oneOf) {
        expected.keySet().removeIf(number -> {
            boolean removed = random.nextInt(oneOf) == 0;
            if (removed) {
                blobs.remove(number);
            }
            return removed;
        });
    }

    private void assertAllPresent(BlobStore blobs) {
        expected.forEach((number, bytes) -> assertThat(blobs.get(number)).isEqualTo(bytes));
    }

    private long files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.count();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void shouldStoreValuesWhenTheDirectoryIsASymbolicLink(@TempDir Path parent) throws IOException {
        Path link = Files.createSymbolicLink(parent.resolve("link"), directory);
        opener.close();
        opener = new ChronicleBlobStores().opener(link.toString(), 1000, 1000);

        BlobStore blobs = opener.create();
        put(blobs, 100);

        assertAllPresent(blobs);
        assertThat(files()).isEqualTo(1);
    }

    @Tag("slow")
    @Test
    void shouldCreateAnotherMapWhenOneIsFull() throws IOException {
        BlobStore blobs = opener.create();
        for (int i = 0; i < 2500; i++) {
            put(blobs, i % 3 == 0 ? BlobStore.MAX_BYTES : random.nextInt(1, 2000));
        }

        assertThat(files()).isEqualTo(2);
        assertAllPresent(blobs);
        removeSome(blobs, 2);
        for (int i = 0; i < 1000; i++) {
            put(blobs, 10_000);
        }
        assertThat(files()).as("room is used again").isEqualTo(2);
        assertAllPresent(blobs);
    }

    @Tag("slow")
    @Test
    void shouldAcceptMoreAndSmallerChunksThanExpected() {
        BlobStore blobs = opener.create();
        for (int i = 0; i < 30_000; i++) {
            put(blobs, random.nextInt(1, 60));
        }
        assertAllPresent(blobs);
    }

    @Test
    void shouldKeepChunksWhenMapIsFull() {
        Path file = directory.resolve("values-0.map");
        MapSize size = new MapSize(100, 1000);
        BlobMap map = BlobMap.create(file, size);
        byte[] chunk = new byte[1000];
        long last = 1;
        while (map.put(last + 1, chunk, 0, chunk.length)) {
            last++;
        }
        assertThat(map.hasCapacity(1) || map.isReusable()).isFalse();
        assertThat(map.get(last)).isEqualTo(chunk);
        assertThat(map.get(last + 1)).isNull();
        for (long number = 2; number < last; number++) {
            map.remove(number);
        }
        assertThat(map.hasCapacity(1) || map.isReusable()).isFalse();
        map.close(last);

        BlobMap reopened = BlobMap.open(file, size, true);
        assertThat(reopened.hasCapacity(1)).isTrue();
        assertThat(reopened.count()).isEqualTo(1);
        reopened.release();
    }

    @Test
    void shouldKeepAllChunksWhenClosedCleanly() {
        BlobStore blobs = opener.create();
        for (int i = 0; i < 2000; i++) {
            put(blobs, random.nextInt(1, 5000));
        }
        blobs.close();

        BlobStore reopened = opener.open(true);
        assertAllPresent(reopened);
        assertThat(reopened.lastId())
                .isGreaterThanOrEqualTo(
                        expected.keySet().stream().mapToLong(n -> n).max().orElse(0));
        put(reopened, 10);
        assertAllPresent(reopened);
    }

    @Test
    void shouldKeepAllChunksWhenNotClosed() {
        BlobStore blobs = opener.create();
        for (int i = 0; i < 2000; i++) {
            put(blobs, i % 2 == 0 ? 1000 : random.nextInt(1, 5000));
        }
        removeSome(blobs, 3);
        for (int i = 0; i < 1000; i++) {
            put(blobs, 1000); // some reuse freed space
        }
        opener.close(); // as if the node were killed

        BlobStore reopened = opener.open(false);
        assertAllPresent(reopened);
        expected.keySet().removeIf(number -> random.nextInt(2) == 0);
        assertThat(reopened.retain(expected::containsKey)).isEqualTo(expected.size());
        assertAllPresent(reopened);
    }

    @Test
    void shouldDropCorruptChunks() throws IOException {
        BlobStore blobs = opener.create();
        for (int i = 0; i < 3000; i++) {
            put(blobs, 1000);
        }
        opener.close();
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve("values-0.map").toFile(), "rw")) {
            byte[] garbage = new byte[64];
            for (long at = 1 << 16; at < file.length(); at += 1 << 16) {
                random.nextBytes(garbage);
                file.seek(at);
                file.write(garbage);
            }
        }

        BlobStore reopened = opener.open(false);
        assertThat(reopened.retain(expected::containsKey)).isBetween(1L, expected.size() - 1L);
        expected.forEach((number, bytes) -> assertThat(reopened.get(number)).isIn(bytes, null));
        assertThat(opener.create().get(1)).isNull();
    }

    @Test
    void shouldRejectWritesToExistingFilesWhenDiskIsNearlyFull() {
        long[] usableBytes = {Long.MAX_VALUE};
        long[] nowNs = {0};
        ChronicleMapStore blobs =
                new ChronicleMapStore(directory, MapSize.of(10_000, 1000), () -> usableBytes[0], () -> nowNs[0]);
        put(blobs, 1000);

        usableBytes[0] = 63L << 20;
        int more = 0;
        while (blobs.put(new byte[1000], 0, 1000) != BlobStore.NONE) {
            more++;
        }
        assertThat(more).isLessThan(5000);
        assertAllPresent(blobs);
        usableBytes[0] = 65L << 20;
        put(blobs, 1000);

        usableBytes[0] = 63L << 20; // another process has filled the disk since the last check
        nowNs[0] += 20_000_000;
        assertThat(blobs.put(new byte[1000], 0, 1000)).isEqualTo(BlobStore.NONE);
        blobs.release();
    }

    @Test
    void shouldKeepFileSmallWhenExpectedValuesAreTiny() {
        assertThat(MapSize.of(1, 1).fileBytes()).isLessThan(32L << 20);
    }

    @Test
    void shouldDeleteAllChunksWhenCleared() throws IOException {
        BlobStore blobs = opener.create();
        put(blobs, 100);
        long last = blobs.lastId();
        blobs.clear();

        assertThat(files()).isZero();
        assertThat(blobs.get(expected.keySet().iterator().next())).isNull();
        expected.clear();
        put(blobs, 100);
        assertThat(expected.keySet().iterator().next()).isGreaterThan(last);
    }
}
