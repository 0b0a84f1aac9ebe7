package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.persistence.rdb.DumpPayload;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs every type's operations in each encoding. A new type does not compile until {@link #samples} covers it. */
class TypeOpsTest {
    private static final EncodingLimits LIMITS = EncodingLimits.DEFAULT;
    private static final RdbCompatibility READER =
            new RdbCompatibility(ServerProfile.REDIS_8_8, false, true, new ModuleTypes(List.of(SampleValue.TYPE)));
    private static final int LARGE = 1000;

    private static List<Value> samples(ValueType type) {
        return switch (type) {
            case STRING -> List.of(StringValue.of(7), StringValue.of(Bytes.latin1("text")), StringValue.zeros(200_000));
            case LIST -> List.of(list(2), list(LARGE));
            case SET -> List.of(set(2, ""), set(2, "member"), set(LARGE, "member"));
            case ZSET -> List.of(sortedSet(2), sortedSet(LARGE));
            case HASH -> List.of(hash(2), hash(LARGE));
            case STREAM -> List.of(stream(0), stream(LARGE));
            case ARRAY -> List.of(array(2), array(LARGE));
            case MODULE -> List.of(new SampleValue(2), new SampleValue(LARGE));
        };
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepContentWhenWrittenAndReadInEveryDialect(ValueType type) {
        for (Value value : samples(type)) {
            assertThat(value.type()).isEqualTo(type);
            for (RdbDialect dialect : RdbDialect.values()) {
                if (type == ValueType.ARRAY && !dialect.hasArrays()) {
                    continue;
                }
                Value read = Objects.requireNonNull(
                        DumpPayload.decode(READER, DumpPayload.encode(dialect, value), LIMITS, bytes -> {}));
                assertThat(digest(read))
                        .as("%s in %s", value.encoding(), dialect)
                        .isEqualTo(digest(value));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepContentAndEncodingWhenCopied(ValueType type) {
        for (Value value : samples(type)) {
            assertThat(value.copy().encoding()).isEqualTo(value.encoding());
            assertThat(digest(value.copy())).isEqualTo(digest(value));
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldDistinguishContentInDigestAndMemoryUsage(ValueType type) {
        List<Value> values = samples(type);
        assertThat(values).extracting(TypeOpsTest::digest).doesNotHaveDuplicates();
        assertThat(MemoryUsage.of(entry(values.get(values.size() - 1)), 5, false))
                .isGreaterThan(MemoryUsage.of(entry(values.get(0)), 5, false));
    }

    @ParameterizedTest
    @EnumSource
    void shouldHaveEqualFingerprintsOnlyWhenContentIsEqual(ValueType type) {
        List<Value> values = samples(type);
        assertThat(values).extracting(TypeOpsTest::fingerprint).doesNotHaveDuplicates();
        for (Value value : values) {
            assertThat(fingerprint(value.copy())).isEqualTo(fingerprint(value));
        }
    }

    private static String fingerprint(Value value) {
        Keyspace keys = new Keyspace(1, 1, false);
        keys.db(0).put(Bytes.latin1("k"), value.copy(), false);
        return DatasetDigest.fingerprint(keys);
    }

    private static KeyEntry entry(Value value) {
        return new Keyspace(1, 1, false).db(0).put(Bytes.latin1("k"), value, false);
    }

    private static String digest(Value value) {
        return new DatasetDigest().of(entry(value));
    }

    private static Value list(int size) {
        ListValue list = new ListValue(LIMITS.listMaxListpackSize());
        for (int i = 0; i < size; i++) {
            byte[] element = Bytes.latin1("a longer element " + i);
            list.beforeGrow(element.length, 1, LIMITS.listMaxListpackSize());
            list.push(false, element, 0, element.length);
        }
        return list;
    }

    private static Value set(int size, String prefix) {
        SetValue set = new SetValue();
        for (int i = 0; i < size; i++) {
            byte[] member = Bytes.latin1(prefix + i);
            set.add(member, 0, member.length, LIMITS);
        }
        return set;
    }

    private static Value sortedSet(int size) {
        SortedSetValue set = new SortedSetValue();
        for (int i = 0; i < size; i++) {
            byte[] member = Bytes.latin1("member" + i);
            set.add(member, 0, member.length, i / 4.0, LIMITS);
        }
        return set;
    }

    private static Value hash(int size) {
        HashValue hash = new HashValue();
        if (size == LARGE) {
            hash.toTable();
        }
        for (int i = 0; i < size; i++) {
            hash.set(Bytes.latin1("f" + i), Bytes.decimal(i));
        }
        return hash;
    }

    private static Value array(int size) {
        ArrayValue array = new ArrayValue();
        for (int i = 0; i < size; i++) {
            array.set(
                    (long) i << 54,
                    Bytes.latin1(List.of("", "-", "a longer element ").get(i % 3) + i / 4.0));
        }
        return array;
    }

    private static Value stream(int size) {
        StreamValue stream = new StreamValue();
        for (int i = 1; i <= size; i++) {
            stream.append(
                    new StreamId(i, 0), Args.of(new byte[][] {Bytes.latin1("f"), Bytes.decimal(i)}), 0, 4096, 100);
        }
        stream.addGroup(Bytes.latin1("group"), StreamId.MIN, 0).addConsumer(Bytes.latin1("consumer"), 1, 1);
        return stream;
    }
}
