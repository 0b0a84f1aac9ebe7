package io.clusterjar.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.persistence.BlobStore;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChronicleBlobsTest {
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
        opener.close();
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
            boolean goes = random.nextInt(oneOf) == 0;
            if (goes) {
                blobs.remove(number);
            }
            return goes;
        });
    }

    private void assertAllThere(BlobStore blobs) {
        expected.forEach((number, bytes) -> assertThat(blobs.get(number)).isEqualTo(bytes));
    }

    private long files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.count();
        }
    }

    @Test
    void shouldBeginAnotherMapWhenOneIsFull() throws IOException {
        BlobStore blobs = opener.create();
        for (int i = 0; i < 2500; i++) {
            put(blobs, i % 3 == 0 ? BlobStore.MAX_BYTES : random.nextInt(1, 2000));
        }

        assertThat(files()).isEqualTo(2);
        assertAllThere(blobs);
        removeSome(blobs, 2);
        for (int i = 0; i < 1000; i++) {
            put(blobs, 10_000);
        }
        assertThat(files()).as("room is used again").isEqualTo(2);
        assertAllThere(blobs);
    }

    @Test
    void shouldTakeManyMoreAndOtherPiecesThanWereExpected() {
        BlobStore blobs = opener.create();
        for (int i = 0; i < 30_000; i++) {
            put(blobs, random.nextInt(1, 60));
        }
        assertAllThere(blobs);
    }

    @Test
    void shouldKeepWhatItHasWhenAMapTakesNoMore() {
        Path file = directory.resolve("values-0.map");
        MapSize size = new MapSize(100, 1000);
        BlobMap map = BlobMap.create(file, size);
        byte[] piece = new byte[1000];
        long last = 1;
        while (map.put(last + 1, piece, 0, piece.length)) {
            last++;
        }
        assertThat(map.hasRoom(1) || map.hasMuchRoom()).isFalse();
        assertThat(map.get(last)).isEqualTo(piece);
        assertThat(map.get(last + 1)).isNull();
        for (long number = 2; number < last; number++) {
            map.remove(number);
        }
        assertThat(map.hasRoom(1) || map.hasMuchRoom()).isFalse();
        map.close(last);

        BlobMap again = BlobMap.open(file, size, true);
        assertThat(again.hasRoom(1)).isTrue();
        assertThat(again.count()).isEqualTo(1);
        again.letGo();
    }

    @Test
    void shouldHaveEverythingWhenItWasClosedInOrder() {
        BlobStore blobs = opener.create();
        for (int i = 0; i < 2000; i++) {
            put(blobs, random.nextInt(1, 5000));
        }
        blobs.close();

        BlobStore again = opener.open(true);
        assertAllThere(again);
        assertThat(again.last())
                .isGreaterThanOrEqualTo(
                        expected.keySet().stream().mapToLong(n -> n).max().orElse(0));
        put(again, 10);
        assertAllThere(again);
    }

    @Test
    void shouldHaveEverythingWhenItWasNotClosed() {
        BlobStore blobs = opener.create();
        for (int i = 0; i < 2000; i++) {
            put(blobs, i % 2 == 0 ? 1000 : random.nextInt(1, 5000));
        }
        removeSome(blobs, 3);
        for (int i = 0; i < 1000; i++) {
            put(blobs, 1000); // some reuse freed space
        }
        opener.close(); // as if the node were killed

        BlobStore again = opener.open(false);
        assertAllThere(again);
        expected.keySet().removeIf(number -> random.nextInt(2) == 0);
        assertThat(again.retain(expected::containsKey)).isEqualTo(expected.size());
        assertAllThere(again);
    }

    @Test
    void shouldLackWhatWasDamaged() throws IOException {
        BlobStore blobs = opener.create();
        for (int i = 0; i < 3000; i++) {
            put(blobs, 1000);
        }
        opener.close();
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve("values-0.map").toFile(), "rw")) {
            byte[] nonsense = new byte[64];
            for (long at = 1 << 16; at < file.length(); at += 1 << 16) {
                random.nextBytes(nonsense);
                file.seek(at);
                file.write(nonsense);
            }
        }

        BlobStore again = opener.open(false);
        assertThat(again.retain(expected::containsKey)).isBetween(1L, expected.size() - 1L);
        expected.forEach((number, bytes) -> assertThat(again.get(number)).isIn(bytes, null));
        assertThat(opener.create().get(1)).isNull();
    }

    @Test
    void shouldLeaveTheRestOfTheDiskToOthersWhenItsFilesAreThereAlready() {
        long[] usableBytes = {Long.MAX_VALUE};
        long[] nowNs = {0};
        ChronicleBlobs blobs =
                new ChronicleBlobs(directory, MapSize.of(10_000, 1000), () -> usableBytes[0], () -> nowNs[0]);
        put(blobs, 1000);

        usableBytes[0] = 63L << 20;
        int more = 0;
        while (blobs.put(new byte[1000], 0, 1000) != BlobStore.NONE) {
            more++;
        }
        assertThat(more).isLessThan(5000);
        assertAllThere(blobs);
        usableBytes[0] = 65L << 20;
        put(blobs, 1000);

        usableBytes[0] = 63L << 20; // another process has filled the disk since the last check
        nowNs[0] += 20_000_000;
        assertThat(blobs.put(new byte[1000], 0, 1000)).isEqualTo(BlobStore.NONE);
        blobs.letGo();
    }

    @Test
    void shouldNotMakeAFileForShorterValuesThanItGets() {
        assertThat(MapSize.of(1, 1).fileBytes()).isLessThan(32L << 20);
    }

    @Test
    void shouldForgetEverythingWhenItIsCleared() throws IOException {
        BlobStore blobs = opener.create();
        put(blobs, 100);
        long last = blobs.last();
        blobs.clear();

        assertThat(files()).isZero();
        assertThat(blobs.get(expected.keySet().iterator().next())).isNull();
        expected.clear();
        put(blobs, 100);
        assertThat(expected.keySet().iterator().next()).isGreaterThan(last);
    }
}
