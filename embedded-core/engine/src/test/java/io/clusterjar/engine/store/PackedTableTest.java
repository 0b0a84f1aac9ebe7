package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackedTableTest {
    private PackedTable table = new PackedTable(0);

    private static byte[] key(int i) {
        return Bytes.latin1("key:" + i);
    }

    private int add(int i) {
        byte[] key = key(i);
        int position = table.add(key, 0, key.length, Integer.BYTES);
        Bytes.putIntLe(table.page(position), table.valueOffset(position), i);
        return position;
    }

    private int find(int i) {
        byte[] buffer = Bytes.latin1("??key:" + i + "!!");
        return table.find(buffer, 2, buffer.length - 4);
    }

    private int value(int position) {
        return Bytes.intLe(table.page(position), table.valueOffset(position));
    }

    private static RandomSource random(long seed) {
        SplittableRandom source = new SplittableRandom(seed);
        return new RandomSource() {
            @Override
            public long nextLong() {
                return source.nextLong();
            }

            @Override
            public int nextInt(int bound) {
                return source.nextInt(bound);
            }

            @Override
            public double nextDouble() {
                return source.nextDouble();
            }

            @Override
            public RandomSource fork(String purpose) {
                return random(purpose.hashCode());
            }
        };
    }

    @Tag("slow")
    @Test
    void shouldAgreeWithAHashMapWhenChangedAtRandom() {
        SplittableRandom random = new SplittableRandom(5);
        Map<Integer, Integer> model = new HashMap<>();
        for (int i = 0; i < 300_000; i++) {
            int k = random.nextInt(i < 100_000 ? 5000 : 50_000);
            boolean grow = i < 60_000 || i > 120_000 && i < 160_000;
            int position = find(k);
            assertThat(position == BucketTable.NONE ? null : value(position)).isEqualTo(model.get(k));
            if (position == BucketTable.NONE && grow) {
                add(k);
                model.put(k, k);
            } else if (position != BucketTable.NONE && !grow) {
                table.remove(position);
                model.remove(k);
            }
            if (i % 100 == 0) {
                table.compact(50);
            }
        }
        assertThat(table.size()).isEqualTo(model.size());
        Set<Integer> seen = new HashSet<>();
        table.forEachWhile(position -> seen.add(value(position)));
        assertThat(seen).isEqualTo(model.keySet());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 12})
    void shouldFindEntriesWhenHashesCollide(int cells) {
        BucketTable colliding = new BucketTable(cells) {
            @Override
            int hashOf(int position) {
                return 7;
            }

            @Override
            boolean matches(int position, int hash, byte[] buffer, int offset, int length) {
                return position == buffer[0];
            }
        };
        for (int i = 1; i <= 100; i++) {
            colliding.link(7, i);
            for (int n = 1; n <= i; n++) {
                assertThat(colliding.find(7, new byte[] {(byte) n}, 0, 1)).isEqualTo(n);
            }
        }
        for (int i = 1; i <= 100; i++) {
            colliding.unlink(i);
            assertThat(colliding.find(7, new byte[] {(byte) i}, 0, 1)).isEqualTo(BucketTable.NONE);
        }
        assertThat(colliding.size()).isZero();
    }

    @Test
    void shouldHaveTheSameOrderWhenTheFormatsDiffer() {
        assertThat(orderAfterRandomChanges(EntryFormat.ELEMENTS)).isEqualTo(orderAfterRandomChanges(EntryFormat.KEYS));
    }

    private List<Integer> orderAfterRandomChanges(EntryFormat format) {
        table = new PackedTable(format, 99, 0, 0);
        RandomSource random = random(3);
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < 60_000; i++) {
            int k = random.nextInt(20_000);
            if (i > 45_000 && table.size() > 500) {
                int position = table.random(random);
                order.add(value(position));
                table.remove(position);
            } else if (find(k) == BucketTable.NONE) {
                add(k);
            } else {
                table.remove(find(k));
            }
        }
        table.forEachWhile(position -> order.add(value(position)));
        return order;
    }

    @Test
    void shouldHoldKeysOfAnyLength() {
        for (int length = 0; length < 70_000; length = length < 600 ? length + 1 : length * 3) {
            byte[] key = "k".repeat(length).getBytes(java.nio.charset.StandardCharsets.US_ASCII);
            assertThat(table.find(key, 0, length)).isEqualTo(BucketTable.NONE);
            int position = table.add(key, 0, length, 1);
            table.page(position)[table.valueOffset(position)] = 7;
            assertThat(table.find(key, 0, length)).isEqualTo(position);
            assertThat(table.key(position)).isEqualTo(key);
        }
        while (table.size() > 0) {
            table.remove(table.random(random(1)));
        }
        assertThat(table.find(new byte[0], 0, 0)).isEqualTo(BucketTable.NONE);
    }

    @Test
    void shouldReleaseUnusedCapacity() {
        for (int i = 0; i < 100_000; i++) {
            add(i);
        }
        long full = table.capacityBytes();
        assertThat(full).isLessThan(100_000 * 45);
        for (int i = 0; i < 99_990; i++) {
            table.remove(find(i));
        }
        while (table.compact(1000)) {
            assertThat(table.size()).isEqualTo(10);
        }
        assertThat(table.capacityBytes()).isLessThan(full / 5);
        assertThat(table.bucketCount()).isLessThan(10);
        assertThat(value(find(99_995))).isEqualTo(99_995);
    }

    @Tag("slow")
    @Test
    void shouldReleaseEmptyPagesInFewSteps() {
        int entries = 100_000;
        for (int i = 0; i < entries; i++) {
            add(i);
        }
        for (int i = 0; i < entries; i++) {
            table.remove(find(i));
        }
        int steps = 0;
        while (table.compact(1000)) {
            steps += 1000;
        }
        assertThat(steps).isLessThan(entries / 3);
        assertThat(table.capacityBytes()).isLessThan(1_000_000);
    }

    @Test
    @Tag("slow")
    void shouldCompactLargePagesDuringInsertsAndRemovals() {
        SplittableRandom random = new SplittableRandom(7);
        int keys = 450_000; // several bucket arrays, and pages of up to 2 MB
        for (int i = 0; i < keys; i++) {
            table.resize(add(i), 40 + random.nextInt(60), false);
        }
        long full = table.capacityBytes();
        BitSet present = new BitSet();
        present.set(0, keys);
        for (int i = 0; i < 400_000 || table.compact(1000); i++) {
            int k = random.nextInt(keys);
            int position = find(k);
            assertThat(position != BucketTable.NONE).isEqualTo(present.get(k));
            if (position != BucketTable.NONE) {
                assertThat(value(position)).isEqualTo(k);
                if (i % 8 == 0) {
                    table.resize(position, 40 + random.nextInt(60), false);
                } else {
                    table.remove(position);
                    present.clear(k);
                }
            } else if (i % 4 == 0) {
                add(k);
                present.set(k);
            }
            if (i % 100 == 0) {
                table.compact(50);
            }
        }
        assertThat(table.size()).isEqualTo(present.cardinality());
        present.stream().forEach(k -> assertThat(value(find(k))).isEqualTo(k));
        assertThat(table.capacityBytes()).isLessThan(full * 3 / 4);
    }

    @Tag("slow")
    @Test
    void shouldReuseFreeSpaceOfOtherSizes() {
        byte[] key = new byte[4];
        for (int round = 0; round < 20; round++) {
            int valueBytes = 20 + 37 * round % 200;
            for (int i = 0; i < 20_000; i++) {
                Bytes.putIntLe(key, 0, i);
                int position = table.find(key, 0, 4);
                if (position == BucketTable.NONE) {
                    table.add(key, 0, 4, valueBytes);
                } else {
                    table.resize(position, valueBytes, false);
                }
                if (i % 1000 == 0) {
                    table.compact(1000);
                }
            }
        }
        assertThat(table.capacityBytes()).isLessThan(20_000 * 500);
    }

    @Test
    void shouldScanEveryKeyOnceFromAnyOrigin() {
        for (int size = 1; size <= 150; size++) {
            add(size);
            int ofAKey = Integer.reverse(table.hashOf(find(size)));
            for (int origin : new int[] {1, -1, Integer.MIN_VALUE, Integer.MAX_VALUE, ofAKey, ofAKey + 1}) {
                Set<Integer> seen = new HashSet<>();
                long cursor = 0;
                do {
                    cursor = TableScan.page(
                            table,
                            origin,
                            cursor,
                            2,
                            at -> assertThat(seen.add(at)).isTrue());
                } while (cursor != 0);
                assertThat(seen).hasSize(size);
            }
        }
    }

    @Tag("slow")
    @Test
    void shouldScanEveryKeyThatStaysOnceWhenTheTableGrowsAndShrinksMeanwhile() {
        for (long seed = 0; seed < 30; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            table = new PackedTable(EntryFormat.ELEMENTS, seed, 0, 0);
            int permanent = 1 + random.nextInt(500);
            for (int i = 0; i < permanent; i++) {
                add(i);
            }
            Set<Integer> seen = new HashSet<>();
            int temporary = 0;
            int first = 0;
            long cursor = 0;
            int calls = 0;
            int origin = seed % 2 == 0 ? 0 : random.nextInt();
            do {
                cursor = TableScan.page(
                        table,
                        origin,
                        cursor,
                        3,
                        position -> assertThat(seen.add(value(position))).isTrue());
                int adding = random.nextInt(60);
                if (random.nextInt(40) == 0) {
                    while (first < temporary) {
                        table.remove(find(1_000_000 + first++));
                    }
                } else if (temporary < 20_000) {
                    for (int i = 0; i < adding; i++) {
                        add(1_000_000 + temporary++);
                    }
                }
                assertThat(++calls).isLessThan(1_000_000);
            } while (cursor != 0);
            for (int i = 0; i < permanent; i++) {
                assertThat(seen).as("seed=" + seed).contains(i);
            }
        }
    }

    @Test
    void shouldScanWhileVisitorRemovesEntries() {
        for (int i = 0; i < 1000; i++) {
            add(i);
        }
        long cursor = 0;
        int[] visited = {0};
        do {
            cursor = table.scanWhile(cursor, position -> {
                visited[0]++;
                table.remove(position);
                return true;
            });
        } while (cursor != 0);
        assertThat(visited[0]).isEqualTo(1000);
        assertThat(table.size()).isZero();
    }

    @Test
    void shouldSampleEntriesUniformly() {
        RandomSource random = random(1);
        int entries = 50;
        for (int i = 0; i < entries; i++) {
            add(i);
        }
        int[] sampled = new int[entries];
        for (int i = 0; i < entries * 1000; i++) {
            sampled[value(table.random(random))]++;
        }
        for (int count : sampled) {
            assertThat(count).isBetween(800, 1200);
        }
    }

    @Test
    void shouldSampleWhenTableIsNearlyEmpty() {
        for (int i = 0; i < 10_000; i++) {
            add(i);
        }
        table.forEachWhile(position -> {
            if (value(position) != 17) {
                table.remove(position);
            }
            return true;
        });
        assertThat(value(table.random(random(1)))).isEqualTo(17);
    }

    @Test
    void shouldHaveNothingWhenEmpty() {
        assertThat(table.random(random(1))).isEqualTo(BucketTable.NONE);
        assertThat(TableScan.page(table, 0, 1, position -> {})).isZero();
        assertThat(find(1)).isEqualTo(BucketTable.NONE);
        assertThat(table.capacityBytes()).isLessThan(500);
    }

    @Test
    void shouldHaveAsManyOverflowsAsWereReserved() {
        long before = table.bucketBytes();
        table.reserveOverflows(3);
        long reserved = table.bucketBytes();
        assertThat(reserved).isEqualTo(before + 3 * 56);
        table.reserveOverflows(2);
        assertThat(table.bucketBytes()).isEqualTo(reserved);
    }
}
