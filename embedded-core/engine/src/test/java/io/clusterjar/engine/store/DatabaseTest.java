package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DatabaseTest {
    private final Database db = new Database(0, 1, true);

    private static byte[] bytes(String text) {
        return Bytes.latin1(text);
    }

    private KeyEntry put(String key) {
        return db.put(bytes(key), StringValue.of(1), false);
    }

    @Test
    void shouldListKeysOfASlotLastAddedFirst() {
        put("{a}1");
        put("{a}2");
        put("{b}3");
        put("{a}3");
        put("{a}1");
        int slot = Slots.slotOf(bytes("a"));
        assertThat(db.countInSlot(slot)).isEqualTo(3);
        assertThat(db.keysInSlot(slot, 2)).extracting(Bytes::text).containsExactly("{a}3", "{a}2");
        db.remove(bytes("{a}2"));
        assertThat(db.keysInSlot(slot, 10)).extracting(Bytes::text).containsExactly("{a}3", "{a}1");
        db.keysInSlot(slot, 10).forEach(db::remove);
        assertThat(db.countInSlot(slot)).isZero();
        assertThat(db.size()).isEqualTo(1);
    }

    @Test
    void shouldReturnRangeOfIntegerWhenEntryHeldStringBefore() {
        db.put(bytes("text"), StringValue.of(bytes("abc"), 0, 3), false);
        db.put(bytes("number"), StringValue.of(12345), false);
        KeyEntry entry = new KeyEntry(db);
        assertThat(partOf("text", entry)).isEqualTo("bc");
        assertThat(partOf("number", entry)).isEqualTo("23");
    }

    private String partOf(String key, KeyEntry entry) {
        StringValue value = (StringValue) Objects.requireNonNull(db.find(bytes(key), 0, key.length(), entry))
                .value();
        return Bytes.text(value.toBytes(1, 2));
    }

    @Test
    void shouldClearOrKeepTtlWhenValueIsReplaced() {
        KeyEntry entry = put("k");
        db.setExpire(entry, 1000);
        entry = db.put(bytes("k"), StringValue.of(2), true);
        assertThat(entry.expireAtMs()).isEqualTo(1000);
        assertThat(entry.isExpired(1000)).isFalse();
        assertThat(entry.isExpired(1001)).isTrue();
        assertThat(put("k").expireAtMs()).isEqualTo(KeyEntry.NEVER);
        assertThat(db.expiresCount()).isZero();
    }

    /** The expected value and expiry time of a key. A null {@code text} means a list. */
    private record Expected(byte @Nullable [] text, long expireAtMs) {}

    @Test
    @Tag("slow")
    void shouldAgreeWithAMapWhenChangedAtRandom() {
        int seeds = Tier.isLong() ? 12 : 4;
        for (int seed = 0; seed < seeds; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Database database = new Database(0, seed, seed % 2 == 0);
            Map<String, Expected> model = new HashMap<>();
            int keys = 10 << random.nextInt(10);
            for (int i = 0; i < 60_000; i++) {
                boolean shrinks = i / 10_000 % 2 == 1;
                change(database, model, random, "k" + random.nextInt(keys), shrinks);
                if (random.nextInt(500) == 0) {
                    database.compact(random.nextInt(2000));
                }
                if (i % 5000 == 0) {
                    check(database, model);
                }
            }
            check(database, model);
            assertThat(database.memoryBytes()).isLessThan(100_000 + 12_000L * keys);
        }
    }

    private static void change(
            Database db, Map<String, Expected> model, SplittableRandom random, String name, boolean shrinks) {
        byte[] request = bytes("??" + name + "!!");
        KeyEntry entry = db.find(request, 2, request.length - 4);
        Expected expected = model.get(name);
        assertThat(entry == null).isEqualTo(expected == null);
        int choice = random.nextInt(shrinks ? 14 : 10);
        if (choice < 4 || entry == null || expected == null) {
            boolean keepTtl = random.nextBoolean();
            byte[] text = bytes(
                    random.nextInt(3) == 0
                            ? "" + random.nextInt()
                            : "x".repeat(random.nextInt(1 << random.nextInt(13)))
                                    + (random.nextInt(200) == 0 ? "y".repeat(9000) : ""));
            boolean list = random.nextInt(20) == 0;
            db.put(request, 2, request.length - 4, list ? new ListValue(-2) : StringValue.of(text), keepTtl);
            long expireAtMs = keepTtl && expected != null ? expected.expireAtMs : KeyEntry.NEVER;
            model.put(name, new Expected(list ? null : text, expireAtMs));
        } else if (choice < 6) {
            db.setExpire(entry, 5000 + choice);
            model.put(name, new Expected(expected.text, 5000 + choice));
        } else if (choice == 6) {
            assertThat(db.clearExpire(entry)).isEqualTo(expected.expireAtMs != KeyEntry.NEVER);
            model.put(name, new Expected(expected.text, KeyEntry.NEVER));
        } else if (choice == 7 && entry.value() instanceof StringValue value) {
            value.append(bytes("more"), 1, 3);
            byte[] longer = bytes(Bytes.text(Objects.requireNonNull(expected.text)) + "ore");
            assertThat(value.toBytes()).isEqualTo(longer);
            model.put(name, new Expected(longer, expected.expireAtMs));
        } else if (choice == 8 && entry.value() instanceof StringValue value) {
            value.set(random.nextInt(100));
            model.put(name, new Expected(value.toBytes(), expected.expireAtMs));
        } else {
            assertThat(db.remove(bytes(name))).isTrue();
            model.remove(name);
        }
    }

    private static void check(Database db, Map<String, Expected> model) {
        assertThat(db.size()).isEqualTo(model.size());
        Set<String> seen = new HashSet<>();
        int[] expires = {0};
        db.forEachWhile(entry -> {
            String name = Bytes.text(entry.key());
            assertThat(seen.add(name)).isTrue();
            Expected expected = Objects.requireNonNull(model.get(name), name);
            assertThat(entry.value() instanceof StringValue text ? text.toBytes() : null)
                    .isEqualTo(expected.text);
            assertThat(entry.expireAtMs()).isEqualTo(expected.expireAtMs);
            expires[0] += expected.expireAtMs == KeyEntry.NEVER ? 0 : 1;
            return true;
        });
        assertThat(db.expiresCount()).isEqualTo(expires[0]);
        Set<String> expiring = new HashSet<>();
        for (int i = 0; i < db.expiresCount(); i++) {
            KeyEntry entry = db.expiring(i);
            assertThat(entry.expireAtMs()).isNotEqualTo(KeyEntry.NEVER);
            assertThat(expiring.add(Bytes.text(entry.key()))).isTrue();
        }
        Set<String> chained = new HashSet<>();
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            List<byte[]> keys = db.keysInSlot(slot, Integer.MAX_VALUE);
            assertThat(keys).hasSize(db.countInSlot(slot));
            for (byte[] key : keys) {
                assertThat(Slots.slotOf(key)).isEqualTo(slot);
                chained.add(Bytes.text(key));
            }
        }
        assertThat(chained).isIn(Set.of(), seen);
    }

    @Test
    void shouldReportAverageTtl() {
        for (int i = 0; i < 100; i++) {
            db.setExpire(put("k" + i), 1000 + i);
        }
        assertThat(db.averageTtlMs(0)).isBetween(1000L, 1100L);
        assertThat(db.averageTtlMs(5000)).isZero();
    }

    @Test
    void shouldMoveValueToAnotherKeyWhenItsBlockIsReused() {
        KeyEntry old = db.put(bytes("old"), StringValue.of(bytes("a text of some length")), false);
        Value value = old.value();
        db.remove(old);
        db.put(bytes("other"), value, false); // longer key, so the value starts at another offset in the reused block
        old = Objects.requireNonNull(db.find(bytes("other")));
        value = old.value();
        db.remove(old);
        db.put(bytes("new"), value, false);
        KeyEntry entry = db.find(bytes("new"));
        assertThat(entry).isNotNull();
        assertThat(((StringValue) entry.value()).toBytes()).isEqualTo(bytes("a text of some length"));
    }

    @Test
    void shouldReplaceValueWhenClearingTtlReusesTheSourceBlock() {
        KeyEntry target = db.put(bytes("t"), StringValue.of(bytes("x".repeat(40))), false);
        db.setExpire(target, 1000);
        // with its expiry time, just long enough to keep its block
        db.put(bytes("t"), StringValue.of(bytes("short")), true);
        KeyEntry old = db.put(bytes("o"), StringValue.of(bytes("abcdefgh")), false);
        Value value = old.value();
        db.remove(old);
        KeyEntry entry = db.put(bytes("t"), value, false);
        assertThat(((StringValue) entry.value()).toBytes()).isEqualTo(bytes("abcdefgh"));
        assertThat(entry.expireAtMs()).isEqualTo(KeyEntry.NEVER);
    }

    @Test
    void shouldExchangeKeysWhenSwapped() {
        Keyspace keyspace = new Keyspace(16, 7, false);
        KeyEntry entry = keyspace.db(0).put(bytes("k"), StringValue.of(1), false);
        keyspace.db(0).setExpire(entry, 99);
        Database second = keyspace.db(1);
        keyspace.all().get(0).swapContent(keyspace.all().get(1));
        assertThat(second.index()).isEqualTo(1);
        assertThat(second.find(bytes("k"))).isNotNull();
        assertThat(second.expiresCount()).isEqualTo(1);
        assertThat(keyspace.db(0).size() + keyspace.db(0).expiresCount()).isZero();
        assertThat(keyspace.size()).isEqualTo(1);
    }

    @Test
    void shouldPrefetchKeysWithoutSideEffects() {
        byte[] keys = bytes("key:00001key:39999key:none.");
        int[] offsets = {0, 9, 18, 0};
        int[] lengths = {9, 9, 9, 0};
        db.prefetch(keys, offsets, lengths, 4); // the table is still empty
        for (int i = 0; i < 40_000; i++) {
            put(String.format("key:%05d", i));
        }
        assertThat(db.isLarge()).isTrue();
        List<byte[]> before = db.keysInSlot(Slots.slotOf(keys, 0, 9), 100);
        db.prefetch(keys, offsets, lengths, 4);
        assertThat(db.find(keys, 9, 9)).isNotNull();
        assertThat(db.find(keys, 18, 9)).isNull();
        assertThat(db.keysInSlot(Slots.slotOf(keys, 0, 9), 100))
                .usingRecursiveComparison()
                .isEqualTo(before);
        assertThat(db.size()).isEqualTo(40_000);
    }

    @Test
    void shouldBoundTheEarliestExpiryWhileTtlsChange() {
        assertThat(db.earliestExpiryMs(0)).isEqualTo(Long.MAX_VALUE);
        db.setExpire(put("late"), 9000);
        db.setExpire(put("early"), 1000);
        db.setExpire(put("middle"), 5000);
        assertThat(db.earliestExpiryMs(0)).isEqualTo(1000);
        assertThat(db.earliestExpiryMs(1001)).isLessThan(1001);

        db.remove(bytes("early"));
        assertThat(db.earliestExpiryMs(1001)).isEqualTo(5000);

        put("middle"); // removes the TTL
        assertThat(db.earliestExpiryMs(1001)).isBetween(5000L, 9000L);
        assertThat(db.earliestExpiryMs(5001)).isEqualTo(9000);

        db.clear();
        assertThat(db.earliestExpiryMs(5001)).isEqualTo(Long.MAX_VALUE);
    }
}
