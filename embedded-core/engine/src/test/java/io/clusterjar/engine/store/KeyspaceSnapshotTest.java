package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.util.Bytes;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyspaceSnapshotTest {
    private static final int DATABASES = 3;

    private final Keyspace keyspace = new Keyspace(DATABASES, 5, false);
    private final Map<String, String> seen = new TreeMap<>();

    private KeyspaceSnapshot begin() {
        seen.clear();
        return keyspace.beginSnapshot((database, entry) -> assertThat(seen.put(name(database, entry), describe(entry)))
                .as("told twice")
                .isNull());
    }

    private static String name(int database, KeyEntry entry) {
        return database + " " + Bytes.text(entry.key());
    }

    private static String describe(KeyEntry entry) {
        StringBuilder out = new StringBuilder(entry.expireAtMs() + " ");
        if (entry.value() instanceof StringValue text) {
            return out.append(Bytes.text(text.toBytes())).toString();
        }
        if (entry.value() instanceof HashValue hash) {
            Map<String, String> fields = new TreeMap<>();
            hash.forEachWhile((field, value) -> {
                fields.put(Bytes.text(field), Bytes.text(value));
                return true;
            });
            return out.append(fields).toString();
        }
        return out.append(((ListValue) entry.value()).size()).toString();
    }

    private Map<String, String> contents() {
        Map<String, String> all = new TreeMap<>();
        for (Database database : keyspace.all()) {
            database.forEachWhile(entry -> {
                all.put(name(database.index(), entry), describe(entry));
                return true;
            });
        }
        return all;
    }

    /** Applies one random modification, as a command would. */
    private void change(SplittableRandom random) {
        Database database = keyspace.db(random.nextInt(DATABASES));
        byte[] key = Bytes.latin1("key" + random.nextInt(400));
        byte[] word = Bytes.latin1("word" + random.nextInt(1000));
        KeyEntry entry = database.find(key);
        if (entry == null) {
            Value value = switch (random.nextInt(4)) {
                case 0 -> StringValue.of(random.nextLong());
                case 1 -> StringValue.text(word);
                case 2 -> new ListValue(-2);
                default -> new HashValue();
            };
            database.put(key, value, false);
            return;
        }
        switch (random.nextInt(6)) {
            case 0 -> database.remove(entry);
            case 1 -> database.setExpire(entry, random.nextInt(1_000_000));
            case 2 -> database.clearExpire(entry);
            case 3 -> database.put(key, StringValue.text(word), random.nextBoolean());
            default -> {
                Value value = entry.value();
                value.makeWritable();
                if (value instanceof HashValue hash) {
                    hash.set(word, word);
                } else if (value instanceof ListValue list) {
                    list.push(false, word, 0, word.length);
                } else {
                    ((StringValue) value).append(word, 0, word.length);
                }
            }
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldCapturePointInTimeWhileKeysChange(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 60; round++) {
            for (int i = random.nextInt(600); i > 0; i--) {
                change(random);
            }
            if (random.nextBoolean()) {
                keyspace.inlineValues();
            }
            Map<String, String> expected = contents();
            KeyspaceSnapshot snapshot = begin();
            assertThat(snapshot.keys()).isEqualTo(expected.size());
            int pace = 1 + random.nextInt(20);
            boolean aborted = random.nextInt(3) > 0;
            boolean done = false;
            for (int step = 0; !done && !(aborted && step > 15); step++) {
                for (int i = random.nextInt(pace); i > 0; i--) {
                    change(random);
                }
                keyspace.inlineValues();
                keyspace.db(0).compact(10);
                switch (random.nextInt(150)) {
                    case 0 -> keyspace.db(1).clear();
                    case 1 -> keyspace.all().get(0).swapContent(keyspace.all().get(2));
                    default -> {}
                }
                done = snapshot.advance(() -> false);
            }
            if (done) {
                assertThat(seen).isEqualTo(expected);
                assertThat(snapshot.visited()).isEqualTo(snapshot.keys());
            } else {
                assertThat(expected).containsAllEntriesOf(seen);
                snapshot.abort();
            }
        }
    }

    @Test
    void shouldAllowOneSnapshotAtATime() {
        keyspace.db(0).put(Bytes.latin1("a"), StringValue.of(1), false);
        KeyspaceSnapshot snapshot = begin();
        assertThatThrownBy(this::begin).isInstanceOf(IllegalStateException.class);

        snapshot.abort();

        assertThat(begin().advance(() -> false)).isTrue();
        assertThat(seen).containsExactly(Map.entry("0 a", "-1 1"));
    }

    @Test
    void shouldFinishImmediatelyWhenThereAreNoKeys() {
        assertThat(begin().advance(() -> false)).isTrue();
        assertThat(begin().advance(() -> false)).isTrue();
    }
}
