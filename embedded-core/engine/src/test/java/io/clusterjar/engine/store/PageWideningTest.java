package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Grows tables of elements beyond what their narrow pages hold, with a limit of a few pages instead of 16,384. */
class PageWideningTest {
    private static final int MAX_PAGES = 16;
    /** More than {@link #MAX_PAGES} narrow pages hold, because the first pages of a table are small. */
    private static final int WIDENED_BYTES = 8 << 20;
    /** A value of this length gets a dedicated page in a table of any size. */
    private static final int DEDICATED_BYTES = SizeClasses.MAX_BYTES + 1;

    private final Map<Integer, byte[]> model = new HashMap<>();
    private final HashFieldTable hash = new HashFieldTable(MAX_PAGES);

    /** Returns a name of 4 to 16 bytes, or a long one. */
    private static byte[] name(int id) {
        byte[] name = new byte[id % 101 == 0 ? 300 : 4 + id % 13];
        Bytes.putIntLe(name, 0, id);
        return name;
    }

    private static byte[] value(SplittableRandom random, int length) {
        byte[] value = new byte[length];
        random.nextBytes(value);
        return value;
    }

    private void set(int id, byte[] value) {
        byte[] name = name(id);
        boolean added = hash.set(name, 0, name.length, value, 0, value.length);
        assertThat(added).isEqualTo(model.put(id, value) == null);
    }

    private void remove(int id) {
        byte[] name = name(id);
        assertThat(hash.removeField(name, 0, name.length)).isEqualTo(model.remove(id) != null);
    }

    private static int id(PackedTable table, int position) {
        return Bytes.intLe(table.page(position), table.keyOffset(position));
    }

    private void assertMatchesModel() {
        List<Integer> wrong = new ArrayList<>();
        model.forEach((id, value) -> {
            byte[] name = name(id);
            Slice found = hash.get(name, 0, name.length);
            if (found == null || !Arrays.equals(found.toBytes(), value)) {
                wrong.add(id);
            }
        });
        assertThat(wrong).isEmpty();
        List<Integer> visited = new ArrayList<>();
        hash.forEachWhile(position -> visited.add(id(hash, position)));
        assertThat(visited.size()).isEqualTo(model.size()).isEqualTo(hash.size());
        assertThat(new HashSet<>(visited).equals(model.keySet())).isTrue();
    }

    /** The last case has narrow pages of the full size when it runs out of page numbers. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"16, 1", "16, 57", "16, 58", "16, 5000", "80, 1001"})
    void shouldHoldAsMuchAsWidePagesWhenFull(int maxPages, int valueBytes) {
        PageAllocator wide = new PageAllocator(EntryFormat.KEYS, maxPages);
        PackedTable table = new PackedTable(0, maxPages);
        byte[] name = new byte[4];
        int entryBytes = EntryFormat.ELEMENTS.prefixAt + name.length + valueBytes;
        long fullBytes = (maxPages - 1L) * ((2 << 20) - 2 * entryBytes - 64);
        int blockBytes = wide.lengthBytes(wide.allocate(entryBytes));

        assertThatThrownBy(() -> {
                    for (int id = 0; id <= fullBytes; id++) {
                        Bytes.putIntLe(name, 0, id);
                        table.add(name, 0, name.length, valueBytes);
                    }
                })
                .isInstanceOf(TableFullError.class);

        assertThat((long) table.size() * blockBytes).isGreaterThan(fullBytes);
        int found = 0;
        for (int id = 0; id <= table.size(); id++) {
            Bytes.putIntLe(name, 0, id);
            found += table.find(name, 0, name.length) == BucketTable.NONE ? 0 : 1;
        }
        assertThat(found).isEqualTo(table.size());
    }

    @Test
    void shouldUseEveryPageNumberWhenLongValuesFollowShortOnes() {
        SplittableRandom random = new SplittableRandom(1);
        while (hash.usedBytes() < 1 << 20) { // nine narrow pages, or the first page and a wide one
            set(model.size(), value(random, 100));
        }
        for (int i = 0; i < MAX_PAGES - 2; i++) {
            set(model.size(), value(random, DEDICATED_BYTES));
        }
        assertThatThrownBy(() -> set(model.size(), value(random, DEDICATED_BYTES)))
                .isInstanceOf(TableFullError.class);
        assertMatchesModel();
    }

    @Test
    void shouldKeepTheNarrowAlignmentWhilePageNumbersAreLeft() {
        PackedTable table = new PackedTable(0, MAX_PAGES);
        long emptyBytes = table.usedBytes();
        byte[] name = new byte[10];
        for (int id = 0; id < 100_000; id++) {
            Bytes.putIntLe(name, 0, id);
            table.add(name, 0, name.length, 0);
        }
        assertThat(table.usedBytes() - table.bucketBytes() - emptyBytes).isEqualTo(100_000 * 12);
    }

    static LongStream modelSeeds() {
        return LongStream.rangeClosed(1, Tier.isLong() ? 6 : 2);
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("modelSeeds")
    void shouldAgreeWithAModelWhenAHashGrowsAndShrinks(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int ids = 0;
        for (int targetBytes = 1 << 20; targetBytes <= WIDENED_BYTES; targetBytes *= 2) {
            while (hash.usedBytes() < targetBytes) {
                int length = random.nextInt(20_000) == 0 ? DEDICATED_BYTES : random.nextInt(1 << random.nextInt(11));
                switch (random.nextInt(5)) {
                    case 0 -> remove(random.nextInt(ids + 1));
                    case 1, 2 -> set(random.nextInt(ids + 1), value(random, length));
                    default -> set(ids++, value(random, length));
                }
            }
            assertMatchesModel();
            long fullBytes = hash.usedBytes();
            while (hash.usedBytes() > fullBytes / 2) {
                remove(random.nextInt(ids + 1));
            }
            hash.compact(random.nextInt(2000)); // usually stops within a page
            assertMatchesModel();
        }
    }

    @Tag("slow")
    @Test
    void shouldWidenWhenOnlyValuesGrow() {
        SplittableRandom random = new SplittableRandom(2);
        for (int length = 10; hash.usedBytes() < WIDENED_BYTES; length = length * 3 / 2) {
            for (int id = 0; id < 5000; id++) {
                set(id, value(random, length));
            }
            assertMatchesModel();
        }
    }

    @Test
    void shouldScanEachFieldOnceWhenPagesAreWidenedMeanwhile() {
        SplittableRandom random = new SplittableRandom(3);
        int permanent = 5000;
        while (model.size() < permanent) {
            set(model.size(), value(random, 100));
        }
        Set<Integer> seen = new HashSet<>();
        long cursor = 0;
        do {
            cursor = TableScan.page(
                    hash,
                    cursor,
                    20,
                    position -> assertThat(seen.add(id(hash, position))).isTrue());
            for (int i = 0; i < 200 && hash.usedBytes() < WIDENED_BYTES; i++) {
                set(model.size(), value(random, 200));
            }
        } while (cursor != 0);
        assertThat(hash.usedBytes()).isGreaterThanOrEqualTo(WIDENED_BYTES);
        assertThat(seen.stream().filter(id -> id < permanent).count()).isEqualTo(permanent);
    }

    /** Copying and saving a collection depend only on this order and on the bytes of the entries. */
    @Test
    void shouldIterateLikeANarrowTableWhenWidened() {
        SplittableRandom random = new SplittableRandom(4);
        HashFieldTable narrow = new HashFieldTable();
        for (int id = 0; hash.usedBytes() < WIDENED_BYTES; id++) {
            byte[] value = value(random, random.nextInt(400));
            set(id, value);
            narrow.set(name(id), 0, name(id).length, value, 0, value.length);
        }
        assertThat(order(hash)).isEqualTo(order(narrow));
        assertThat(hash.redisBytes()).isEqualTo(narrow.redisBytes());
    }

    private static List<Integer> order(PackedTable table) {
        List<Integer> ids = new ArrayList<>();
        table.forEachWhile(position -> ids.add(id(table, position)));
        return ids;
    }

    @Test
    @Tag("slow")
    void shouldKeepTheRanksWhenASortedSetIsWidened() {
        SplittableRandom random = new SplittableRandom(5);
        SortedSetTable members = new SortedSetTable(MAX_PAGES);
        Map<Integer, Integer> scores = new HashMap<>();
        for (int ids = 1; members.usedBytes() < WIDENED_BYTES / 2; ids++) {
            int id = random.nextInt(4) == 0 ? random.nextInt(ids) : ids;
            byte[] name = name(id);
            int score = random.nextInt(1000);
            int position = members.find(name, 0, name.length);
            scores.put(id, score);
            if (position == BucketTable.NONE) {
                members.add(name, 0, name.length, (double) score);
            } else if (random.nextBoolean()) {
                members.updateScore(position, score);
            } else {
                members.delete(position);
                scores.remove(id);
            }
        }
        List<Integer> ranked = new ArrayList<>(scores.keySet());
        ranked.sort(Comparator.<Integer, Integer>comparing(scores::get)
                .thenComparing(PageWideningTest::name, Arrays::compareUnsigned));
        assertThat(members.size()).isEqualTo(ranked.size());
        for (int rank = 0; rank < ranked.size(); rank++) {
            byte[] name = name(ranked.get(rank));
            int position = members.find(name, 0, name.length);
            assertThat(members.order().rank(members.score(position), position)).isEqualTo(rank);
        }
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Tier.select(1, 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepItsContentWhenTheHeapRunsOutDuringWidening(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        FailingMemory memory = new FailingMemory();
        hash.preallocateIn(memory);
        int failures = 0;
        for (int id = 0; hash.usedBytes() < WIDENED_BYTES; id++) {
            int next = id;
            Throwable failure = catchThrowable(() -> set(next, value(random, random.nextInt(2000))));
            if (failure != null) {
                assertThat(failure).isSameAs(memory.error);
                failures++;
                assertMatchesModel();
                for (int i = 0; i < 100; i++) {
                    remove(random.nextInt(id));
                }
            }
        }
        assertThat(failures).isGreaterThan(2);
        assertMatchesModel();
    }

    /** Fails whenever a large page is opened, before a block is allocated in it. */
    private static final class FailingMemory implements Memory {
        final OutOfMemoryError error = new OutOfMemoryError("injected");

        @Override
        public boolean canAllocate(long bytes) {
            return true;
        }

        @Override
        public boolean canStore(long bytes) {
            return true;
        }

        @Override
        public void preallocate(Runnable allocation) {
            throw error;
        }
    }
}
