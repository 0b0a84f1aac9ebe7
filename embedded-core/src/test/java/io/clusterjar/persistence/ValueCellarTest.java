package io.clusterjar.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Memory;
import io.clusterjar.store.CorruptImage;
import io.clusterjar.store.Database;
import io.clusterjar.store.Digest;
import io.clusterjar.store.EncodingLimits;
import io.clusterjar.store.HashValue;
import io.clusterjar.store.ImageIn;
import io.clusterjar.store.ImageOut;
import io.clusterjar.store.KeyEntry;
import io.clusterjar.store.Keyspace;
import io.clusterjar.store.ListValue;
import io.clusterjar.store.StringValue;
import io.clusterjar.store.Value;
import java.io.ByteArrayOutputStream;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a keyspace with off-heap values behaves like one on the heap. */
@Tag("once")
class ValueCellarTest {
    private final MemoryBlobs blobs = new MemoryBlobs();
    private final ValueCellar cellar = new ValueCellar(blobs, () -> EncodingLimits.DEFAULT);
    private final SplittableRandom random = new SplittableRandom(5);

    private Keyspace keysWithCellar(long heapBytes) {
        Keyspace keys = new Keyspace(2, 7, false);
        keys.useCellar(cellar, heapBytes);
        return keys;
    }

    private static byte[] bytes(String text) {
        return Bytes.latin1(text);
    }

    private byte[] text(int length) {
        byte[] text = new byte[length];
        for (int i = 0; i < length; i++) {
            text[i] = (byte) ('a' + random.nextInt(26));
        }
        return text;
    }

    private static void edit(KeyEntry entry, Value value) {
        value.edit();
        entry.willChange();
    }

    /** Applies the same random changes to both keyspaces. */
    private void change(Keyspace plain, Keyspace stowed, int steps) {
        for (int i = 0; i < steps; i++) {
            byte[] key = bytes("key-" + random.nextInt(300));
            byte[] text = text(random.nextInt(20) == 0 ? 40_000 : random.nextInt(300));
            int kind = random.nextInt(8);
            int db = random.nextInt(2);
            for (Keyspace keys : new Keyspace[] {plain, stowed}) {
                change(keys.db(db), key, text, kind);
            }
            if (random.nextInt(3) == 0) {
                stowed.settle();
                stowed.db(db).tidy(random.nextInt(100));
            }
        }
    }

    private static void change(Database db, byte[] key, byte[] text, int kind) {
        KeyEntry entry = db.find(key);
        switch (kind) {
            case 0 -> db.remove(key);
            case 1 -> db.put(key, StringValue.of(text), true);
            case 2 -> {
                if (entry != null && entry.value() instanceof StringValue old) {
                    edit(entry, old);
                    old.append(text, 0, text.length);
                    db.weigh(entry);
                }
            }
            case 3 -> {
                if (entry != null) {
                    db.setExpire(entry, 1_000_000 + text.length);
                }
            }
            case 4, 5 -> {
                if (entry != null && entry.value() instanceof HashValue hash) {
                    edit(entry, hash);
                    hash.set(bytes("field" + text.length % 40), text);
                    db.weigh(entry);
                } else {
                    HashValue hash = new HashValue();
                    hash.set(bytes("field"), text);
                    db.put(key, hash, false);
                }
            }
            case 6 -> {
                if (entry != null && entry.value() instanceof ListValue list) {
                    edit(entry, list);
                    list.push(text.length % 2 == 0, text, 0, text.length);
                    db.weigh(entry);
                } else {
                    ListValue list = new ListValue(-2);
                    list.push(true, text, 0, text.length);
                    db.put(key, list, true);
                }
            }
            default -> {
                if (entry != null) {
                    Value moved = entry.valueToMove();
                    db.remove(entry);
                    db.put(bytes("moved-" + text.length % 50), moved, false);
                }
            }
        }
    }

    @Test
    void shouldHoldTheSameWhenMostValuesAreElsewhere() {
        Keyspace plain = new Keyspace(2, 7, false);
        Keyspace stowed = keysWithCellar(20_000);

        for (int round = 0; round < 20; round++) {
            change(plain, stowed, 500);
            assertThat(new Digest().of(stowed)).isEqualTo(new Digest().of(plain));
        }

        assertThat(stowed.awayCount()).isGreaterThan(50);
        stowed.clear();
        assertThat(blobs.count()).isZero();
    }

    @Test
    void shouldTakeEachValueAwayOnceWhenThereAreFewOfThem() {
        Keyspace plain = new Keyspace(2, 7, false);
        Keyspace stowed = keysWithCellar(1_000_000);
        int used = 0;
        for (int length : new int[] {400_000, 400_000, 1_000_000}) {
            byte[] text = text(length);
            used++;
            for (Keyspace keys : new Keyspace[] {plain, stowed}) {
                keys.db(0)
                        .put(bytes("key-" + used), StringValue.of(text), false)
                        .access(used);
            }
            stowed.settle();
        }

        assertThat(new Digest().of(stowed)).isEqualTo(new Digest().of(plain));
    }

    @Test
    void shouldLeaveNothingBehindWhenAllKeysAreRemovedOneByOne() {
        Keyspace stowed = keysWithCellar(20_000);
        change(new Keyspace(2, 7, false), stowed, 5000);

        for (Database db : stowed.all()) {
            while (db.size() > 0) {
                db.remove(db.random(new io.clusterjar.time.SeededRandom(1)));
            }
        }

        assertThat(blobs.count()).isZero();
        assertThat(cellar.size()).isZero();
    }

    @Test
    void shouldKeepValuesOnTheHeapWhenTheCellarIsFull() {
        blobs.limit(50_000);
        Keyspace plain = new Keyspace(2, 7, false);
        Keyspace stowed = keysWithCellar(1000);

        change(plain, stowed, 3000);

        assertThat(new Digest().of(stowed)).isEqualTo(new Digest().of(plain));
        assertThat(stowed.prepareImage()).isFalse();
    }

    @Test
    void shouldKeepAValueThatTakesManyPiecesOfPieces() {
        byte[] text = text(140_000_000);
        long ticket = cellar.put(text, 0, text.length);

        assertThat(((StringValue) cellar.get(ticket)).toBytes()).isEqualTo(text);
        cellar.remove(ticket);
        assertThat(blobs.count()).isZero();
    }

    // ---- checkpoint images

    private static byte[] image(Keyspace keys) {
        assertThat(keys.prepareImage()).isTrue();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ImageOut out = new ImageOut(bytes::write);
        keys.write(out);
        out.end();
        return bytes.toByteArray();
    }

    private void read(byte[] image, Keyspace into) {
        into.useCellar(cellar, 20_000);
        into.read(new ImageIn(Source.of(image), Source.of(image), image.length, Memory.PLENTY), cellar);
    }

    @Test
    void shouldGoOnFromAnImageWhenItWasWrittenBetweenCommands() {
        Keyspace plain = new Keyspace(2, 7, false);
        Keyspace stowed = keysWithCellar(20_000);
        change(plain, stowed, 5000);
        byte[] image = image(stowed);
        cellar.begin();
        cellar.keep();
        String digest = new Digest().of(plain);
        change(new Keyspace(2, 7, false), stowed, 5000); // values that the image references must survive

        Keyspace again = new Keyspace(2, 99, false);
        read(image, again);
        cellar.resume(again.awayCount(), again::forEachTicket, false);

        assertThat(new Digest().of(again)).isEqualTo(digest);
        for (int round = 0; round < 5; round++) {
            change(plain, again, 1000);
            assertThat(new Digest().of(again)).isEqualTo(new Digest().of(plain));
        }
    }

    private static long redisBytes(Keyspace keys) {
        return keys.all().stream().mapToLong(Database::redisDataBytes).sum();
    }

    @Test
    void shouldCountKeysAndHeapValuesWhenAnImageWasRead() {
        Keyspace stowed = keysWithCellar(0);
        for (int i = 0; i < 100; i++) {
            stowed.db(0).put(bytes("short" + i), StringValue.of(text(20)), false);
            stowed.db(0).put(bytes("count" + i), StringValue.of(i), false);
            stowed.db(1).put(bytes("large" + i), StringValue.of(text(1000)), false);
        }
        for (int round = 0; round < 20; round++) {
            stowed.settle();
        }
        assertThat(stowed.awayCount()).isEqualTo(100);
        Keyspace again = new Keyspace(2, 7, false);
        read(image(stowed), again);
        again.db(0).remove(bytes("short99")); // before the totals are rebuilt

        assertThat(again.db(0).smallIntegers()).isEqualTo(100);
        assertThat(redisBytes(again)).isEqualTo(redisBytes(stowed) - 16 - 40).isEqualTo(3 * 1520 + 100 * 40 - 56);
    }

    @Test
    void shouldCountNothingWhenAllKeysOfAnImageAreRemoved() {
        Keyspace stowed = keysWithCellar(20_000);
        change(new Keyspace(2, 7, false), stowed, 2000);
        Keyspace again = new Keyspace(2, 7, false);
        read(image(stowed), again);
        assertThat(redisBytes(again)).isPositive();

        change(new Keyspace(2, 7, false), again, 2000);
        for (Database db : again.all()) {
            db.forEachWhile(entry -> db.remove(entry.key()));
        }
        assertThat(redisBytes(again)).isZero();
    }

    @Test
    void shouldKnowAValueThatWasCopiedWhenItWouldComeBackInAnotherForm() {
        HashValue hash = new HashValue();
        hash.set(bytes("field"), text(1));
        hash.toTable(); // as if a long field had been added and removed
        long ticket = cellar.put(hash);

        assertThat(cellar.holds(ticket, hash)).isTrue();
        assertThat(cellar.get(ticket).encoding()).isEqualTo("listpack");
        assertThat(cellar.holds(ticket, cellar.get(ticket))).isTrue();
        hash.set(bytes("field"), text(2));
        assertThat(cellar.holds(ticket, hash)).isFalse();
    }

    @Test
    void shouldSayThatAnImageIsCorruptWhenAnyPartOfItIs() {
        Keyspace stowed = keysWithCellar(1000);
        change(new Keyspace(2, 7, false), stowed, 300);
        byte[] image = image(stowed);

        for (int i = 0; i < 2000; i++) {
            byte[] damaged = image.clone();
            damaged[random.nextInt(image.length)] ^= (byte) (1 << random.nextInt(8));
            assertThatThrownBy(() -> read(damaged, new Keyspace(2, 7, false))).isInstanceOf(CorruptImage.class);
        }
        byte[] cut = java.util.Arrays.copyOf(image, image.length - 1);
        assertThatThrownBy(() -> read(cut, new Keyspace(2, 7, false))).isInstanceOf(CorruptImage.class);
    }

    @Test
    void shouldSayWhatIsMissingWhenPiecesAreLost() {
        Keyspace stowed = keysWithCellar(0);
        stowed.db(0).put(bytes("k"), StringValue.of(text(100)), false);
        stowed.settle();
        assertThat(stowed.awayCount()).isOne();
        byte[] image = image(stowed);
        blobs.damage();

        Keyspace again = new Keyspace(2, 7, false);
        read(image, again);

        assertThatThrownBy(() -> cellar.resume(again.awayCount(), again::forEachTicket, false))
                .isInstanceOf(BlobStore.CorruptBlobs.class)
                .hasMessage("1 off-heap value chunks are missing");
    }
}
