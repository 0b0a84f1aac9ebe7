package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class EntryFormatTest {
    private static final int KEYS = 3000;

    /** The value of a key in the model. The prefix and the tail hold the key's number. */
    private record Contents(byte[] value, boolean hasTail) {}

    @ParameterizedTest
    @EnumSource
    void shouldAgreeWithAHashMapWhenEntriesOfAllLengthsChangeAtRandom(EntryFormat format) {
        SplittableRandom random = new SplittableRandom(11);
        PackedTable table = new PackedTable(format, 3, Integer.BYTES, format.hasFlags ? Integer.BYTES : 0);
        Map<Integer, Contents> model = new HashMap<>();
        int rounds = Tier.select(10_000, 40_000);
        for (int step = 0; step < rounds; step++) {
            int number = random.nextInt(KEYS);
            int position = findAndCheck(table, number, model.get(number));
            boolean shrinking = step / 5000 % 2 == 1;
            if (random.nextInt(5) >= (shrinking ? 4 : 1)) {
                byte[] value = new byte[valueLength(random)];
                random.nextBytes(value);
                Contents contents = new Contents(value, format.hasFlags && random.nextBoolean());
                store(table, position, number, contents);
                model.put(number, contents);
            } else if (model.remove(number) != null) {
                table.remove(position);
            }
            if (step % 20 == 0) {
                table.compact(10);
            }
        }
        assertThat(table.size()).isEqualTo(model.size());
        model.forEach((number, contents) -> table.remove(findAndCheck(table, number, contents)));
        while (table.compact(1000)) {}
        assertThat(table.usedBytes() - table.bucketBytes()).isEqualTo(new PackedTable(0).usedBytes());
        assertThat(table.capacityBytes()).isLessThan(1_000_000);
    }

    private static int valueLength(SplittableRandom random) {
        int range = random.nextInt(200);
        return random.nextInt(range == 0 ? 40_000 : range < 60 ? 3000 : range < 120 ? 600 : 12);
    }

    private static byte[] key(int number) {
        return Bytes.latin1(number == 0 ? "" : number + "k".repeat(number % 7 == 0 ? 245 + number % 15 : number % 5));
    }

    private static void store(PackedTable table, int found, int number, Contents contents) {
        byte[] key = key(number);
        byte[] value = contents.value();
        int position = found;
        if (position == BucketTable.NONE) {
            position = table.add(key, 0, key.length, value.length);
            Bytes.putIntLe(table.page(position), table.prefixOffset(position), number);
        }
        position = table.resize(position, value.length, contents.hasTail());
        System.arraycopy(value, 0, table.page(position), table.valueOffset(position), value.length);
        if (contents.hasTail()) {
            Bytes.putIntLe(table.page(position), table.tailOffset(position), number);
        }
    }

    private static int findAndCheck(PackedTable table, int number, Contents expected) {
        byte[] key = key(number);
        int position = table.find(key, 0, key.length);
        assertThat(position != BucketTable.NONE).isEqualTo(expected != null);
        if (expected != null) {
            byte[] page = table.page(position);
            int value = table.valueOffset(position);
            assertThat(Bytes.intLe(page, table.prefixOffset(position))).isEqualTo(number);
            assertThat(Arrays.copyOfRange(page, value, value + expected.value().length))
                    .isEqualTo(expected.value());
            if (expected.hasTail()) {
                assertThat(table.flags(position)).isEqualTo(PackedTable.HAS_TAIL);
                assertThat(Bytes.intLe(page, table.tailOffset(position))).isEqualTo(number);
            }
        }
        return position;
    }

    @ParameterizedTest
    @CsvSource({
        "KEYS, 20, 24",
        "KEYS, 21, 32",
        "KEYS, 255, 272",
        "ELEMENTS, 0, 12",
        "ELEMENTS, 14, 16",
        "ELEMENTS, 15, 20"
    })
    void shouldUseOnlyTheHeaderAndTheAlignmentBesideAKey(EntryFormat format, int keyBytes, int entryBytes) {
        PackedTable table = new PackedTable(format, 0, 0, 0);
        long emptyBytes = table.usedBytes();

        table.add(new byte[keyBytes], 0, keyBytes, 0);

        assertThat(table.usedBytes() - table.bucketBytes() - emptyBytes).isEqualTo(entryBytes);
    }

    @Test
    void shouldKeepTheValueReadableWhenAShortKeyIsRemoved() {
        PackedTable table = new PackedTable(EntryFormat.KEYS, 0, Integer.BYTES, 0);
        for (int length = 0; length < 6; length++) {
            int position = table.add(new byte[length], 0, length, Integer.BYTES);
            int value = table.valueOffset(position);
            Bytes.putIntLe(table.page(position), value, -1);

            table.remove(position);

            assertThat(Bytes.intLe(table.page(position), value)).isEqualTo(-1);
        }
    }
}
