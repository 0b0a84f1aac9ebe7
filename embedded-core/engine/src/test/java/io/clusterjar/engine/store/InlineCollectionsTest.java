package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks that small collections stored inline in pages can be modified like heap objects. */
class InlineCollectionsTest {
    private final Database db = new Database(0, 3, false);

    private static byte[] bytes(String text) {
        return Bytes.latin1(text);
    }

    private <T extends Value> T value(String key, Class<T> type, T fresh) {
        KeyEntry entry = db.find(bytes(key));
        if (entry == null) {
            entry = db.put(bytes(key), fresh, false);
        }
        return type.cast(entry.value());
    }

    @Test
    void shouldAgreeWithPlainCollectionsWhenChangedAtRandom() {
        SplittableRandom random = new SplittableRandom(11);
        Map<String, Map<String, String>> hashes = new HashMap<>();
        Map<String, Set<String>> sets = new HashMap<>();
        Map<String, Map<String, Double>> sortedSets = new HashMap<>();
        int rounds = Tier.select(10_000, 100_000);
        for (int i = 0; i < rounds; i++) {
            String number = "" + random.nextInt(60);
            byte[] name = bytes(random.nextInt(3) == 0 ? "" + random.nextInt(40) : "name-" + random.nextInt(40));
            String text = Bytes.text(name);
            boolean adds = random.nextInt(5) > 1;
            switch (random.nextInt(3)) {
                case 0 -> {
                    HashValue hash = value("h" + number, HashValue.class, new HashValue());
                    Map<String, String> model = hashes.computeIfAbsent(number, none -> new HashMap<>());
                    if (adds) {
                        byte[] field = bytes("x".repeat(random.nextInt(60)));
                        assertThat(hash.set(name, field)).isEqualTo(model.put(text, Bytes.text(field)) == null);
                    } else {
                        assertThat(hash.remove(name, 0, name.length)).isEqualTo(model.remove(text) != null);
                    }
                }
                case 1 -> {
                    SetValue set = value("s" + number, SetValue.class, new SetValue());
                    Set<String> model = sets.computeIfAbsent(number, none -> new HashSet<>());
                    assertThat(
                                    adds
                                            ? set.add(name, 0, name.length, EncodingLimits.DEFAULT)
                                            : set.remove(name, 0, name.length))
                            .isEqualTo(adds ? model.add(text) : model.remove(text));
                }
                default -> {
                    SortedSetValue set = value("z" + number, SortedSetValue.class, new SortedSetValue());
                    Map<String, Double> model = sortedSets.computeIfAbsent(number, none -> new TreeMap<>());
                    double score = random.nextInt(10);
                    if (adds) {
                        assertThat(set.put(name, 0, name.length, score, EncodingLimits.DEFAULT))
                                .isEqualTo(model.put(text, score) == null);
                    } else {
                        assertThat(set.remove(name, 0, name.length)).isEqualTo(model.remove(text) != null);
                    }
                }
            }
            if (random.nextInt(3) == 0) {
                db.inlineValues();
                db.compact(random.nextInt(100));
            }
        }
        db.inlineValues();
        hashes.forEach((number, model) -> {
            Map<String, String> found = new HashMap<>();
            value("h" + number, HashValue.class, new HashValue())
                    .forEachWhile((field, value) -> found.put(Bytes.text(field), Bytes.text(value)) == null);
            assertThat(found).isEqualTo(model);
        });
        sets.forEach((number, model) -> {
            Set<String> found = new HashSet<>();
            value("s" + number, SetValue.class, new SetValue()).forEachWhile(member -> found.add(Bytes.text(member)));
            assertThat(found).isEqualTo(model);
        });
        sortedSets.forEach((number, model) -> {
            SortedSetValue set = value("z" + number, SortedSetValue.class, new SortedSetValue());
            Map<String, Double> found = new TreeMap<>();
            double[] last = {-1};
            set.forRange(0, set.size(), false, (member, score) -> {
                assertThat(score).isGreaterThanOrEqualTo(last[0]);
                last[0] = score;
                return found.put(Bytes.text(member), score) == null;
            });
            assertThat(found).isEqualTo(model);
        });
    }

    @Test
    void shouldMoveCollectionToAnotherKeyWhenItsBlockIsReused() {
        HashValue hash = new HashValue();
        hash.set(bytes("field"), bytes("value"));
        db.put(bytes("old"), hash, false);
        db.inlineValues();
        KeyEntry old = Objects.requireNonNull(db.find(bytes("old")));
        Value value = old.value();
        db.remove(old);
        db.put(bytes("new"), value, false);
        db.put(bytes("other"), StringValue.of(bytes("x".repeat(30))), false);
        db.inlineValues();
        assertThat(value("new", HashValue.class, new HashValue()).get(bytes("field")))
                .isEqualTo(bytes("value"));
    }

    @Test
    void shouldKeepIntsetEncodingWhenInlineSetIsConverted() {
        Listpack members = new Listpack();
        members.append(7);
        db.put(bytes("set"), new SetValue(members), false);
        db.inlineValues();

        value("set", SetValue.class, new SetValue()).toIntset(EncodingLimits.DEFAULT);
        db.inlineValues();

        SetValue stored = value("set", SetValue.class, new SetValue());
        assertThat(stored.encoding()).isEqualTo("intset");
        assertThat(stored.contains(bytes("7"), 0, 1)).isTrue();
    }

    @Test
    void shouldKeepAllKindBitsWhenEntryIsMarkedForSnapshots() {
        KeyEntry entry = db.put(bytes("key"), StringValue.of(1), false);
        KeyTable keys = db.keys();
        assertThat(keys.flags(entry.position)).isEqualTo(EntryKind.INTEGER);
        keys.setFlags(entry.position, EntryKind.MASK);
        KeyspaceSnapshot unused = new Keyspace(1, 1, false).beginSnapshot((database, visited) -> {});

        for (int i = 0; i < 8; i++) { // abandoned snapshots make the table mark all entries again
            keys.prepareSnapshot();
            keys.beginSnapshot(unused, db);
            keys.endSnapshot(false);
            assertThat(keys.flags(entry.position) & EntryKind.MASK).isEqualTo(15);
        }
    }
}
