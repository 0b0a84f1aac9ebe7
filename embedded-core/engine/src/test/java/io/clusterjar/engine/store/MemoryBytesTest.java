package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.Tier;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that a database reports its heap usage to within 20%. */
@Tag("slow")
class MemoryBytesTest {
    enum Data {
        STRINGS(100_000, i -> StringValue.of(Bytes.latin1("value:" + i))),
        INTEGERS(100_000, StringValue::of),
        LONG_STRINGS(4_000, i -> StringValue.of(new byte[4_000 + i])),
        EDITED_STRINGS(30_000, i -> {
            StringValue string = StringValue.of(Bytes.latin1("begin"));
            string.append(new byte[200], 0, 200);
            return string;
        }),
        SMALL_HASHES(20_000, i -> hash(10)),
        LARGE_HASHES(20, i -> hash(20_000)),
        SMALL_SETS(20_000, i -> set(10)),
        LARGE_SETS(20, i -> set(20_000)),
        SMALL_SORTED_SETS(20_000, i -> sortedSet(10)),
        LARGE_SORTED_SETS(20, i -> sortedSet(20_000)),
        SMALL_LISTS(100_000, i -> list(5)),
        LARGE_LISTS(20, i -> list(50_000)),
        STREAMS(20, i -> stream(30_000));

        private final int count;
        private final IntFunction<Value> value;

        Data(int count, IntFunction<Value> value) {
            this.count = count;
            this.value = value;
        }
    }

    private static byte[] name(int i) {
        return Bytes.latin1("member:" + i * 7919);
    }

    private static Value hash(int fields) {
        HashValue hash = new HashValue();
        for (int i = 0; i < fields; i++) {
            if (i == 128) {
                hash.toTable();
            }
            hash.set(name(i), name(i + 1));
        }
        return hash;
    }

    private static Value set(int members) {
        SetValue set = new SetValue();
        for (int i = 0; i < members; i++) {
            set.add(name(i), 0, name(i).length, EncodingLimits.DEFAULT);
        }
        return set;
    }

    private static Value sortedSet(int members) {
        SortedSetValue set = new SortedSetValue();
        for (int i = 0; i < members; i++) {
            set.put(name(i), 0, name(i).length, i * 31 % 1000, EncodingLimits.DEFAULT);
        }
        return set;
    }

    private static Value list(int elements) {
        ListValue list = new ListValue(-2);
        list.beforeGrow(20L * elements, elements, -2);
        for (int i = 0; i < elements; i++) {
            list.push(false, name(i), 0, name(i).length);
        }
        return list;
    }

    private static Value stream(int entries) {
        StreamValue stream = new StreamValue();
        for (int i = 0; i < entries; i++) {
            stream.append(new StreamId(i + 1, 0), Args.of(Bytes.latin1("f"), Bytes.latin1("v" + i)), 0, 4096, 100);
        }
        return stream;
    }

    private static long usedBytes() {
        for (int i = 0; i < 4; i++) { // the serial collector compacts fully only in every fourth collection
            System.gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static Database filled(Data data) {
        Database db = new Database(0, 1, true);
        for (int i = 0; i < data.count; i++) {
            db.put(Bytes.latin1("key:" + i), data.value.apply(i), false);
            db.inlineValues();
        }
        return db;
    }

    /**
     * Fills and clears a database with each kind of data. Runs in a separate JVM, because other tests would release
     * memory during the measurement.
     */
    static final class Measurement {
        private Measurement() {}

        /**
         * Prints one line per kind: its name, the ratio of reported to actual bytes, and the reported bytes when empty.
         */
        public static void main(String[] args) {
            usedBytes(); // collects the garbage of JVM start-up
            for (String name : args) {
                Data data = Data.valueOf(name);
                Database db = filled(data); // in a separate frame, so that no local variable retains the data
                long full = usedBytes();
                long reported = db.memoryBytes();
                db.clear();
                System.out.println(data + " " + (double) reported / (full - usedBytes()) + " " + db.memoryBytes());
            }
        }
    }

    private static final Map<Data, String[]> MEASURED = new EnumMap<>(Data.class);

    @BeforeAll
    static void measure() throws IOException {
        Process jvm = OtherJvm.start(
                System.getProperty("java.home"),
                List.of("-XX:+UseSerialGC", "-Xmx512m"),
                Measurement.class,
                kinds().stream().map(Data::name).toArray(String[]::new));
        try (BufferedReader printed = jvm.inputReader()) {
            for (Data data : kinds()) {
                String line = printed.readLine();
                assertThat(line).startsWith(data + " ");
                MEASURED.put(data, line.split(" "));
            }
        }
    }

    static List<Data> kinds() {
        return Tier.isLong()
                ? List.of(Data.values())
                : List.of(
                        Data.STRINGS,
                        Data.SMALL_HASHES,
                        Data.LARGE_SETS,
                        Data.SMALL_SORTED_SETS,
                        Data.LARGE_LISTS,
                        Data.STREAMS);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldMatchActualHeapUsage(Data data) {
        assertThat(Double.parseDouble(MEASURED.get(data)[1])).isBetween(0.8, 1.2);
        assertThat(Long.parseLong(MEASURED.get(data)[2])).isLessThan(1000);
    }
}
