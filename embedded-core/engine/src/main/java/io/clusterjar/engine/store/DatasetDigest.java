package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Computes the digest of {@code DEBUG DIGEST}, bit for bit as Redis does. The result is independent of encodings and
 * key order: ordered data is mixed in (XOR, then SHA-1), and unordered data is only XORed.
 */
public final class DatasetDigest {
    private static final int LENGTH = 20;
    private static final byte[] EXPIRES = Bytes.latin1("!!expire!!");

    private final MessageDigest sha1;

    public DatasetDigest() {
        try {
            sha1 = MessageDigest.getInstance("SHA-1");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("SHA-1 is not available in this JVM", e);
        }
    }

    /** Returns the digest of all databases as 40 hexadecimal digits. */
    public String of(Keyspace keys) {
        byte[] all = new byte[LENGTH];
        for (int i = 0; i < keys.count(); i++) {
            Database db = keys.db(i);
            if (db.size() == 0) {
                continue;
            }
            mix(all, number(i));
            db.forEachWhile(entry -> {
                byte[] keyDigest = new byte[LENGTH];
                mix(keyDigest, entry.key());
                entry(keyDigest, entry);
                xor(all, keyDigest);
                return true;
            });
        }
        return Bytes.hex(all);
    }

    /** Returns the digest of a value and the presence of a TTL, without the key, as 40 hexadecimal digits. */
    public String of(KeyEntry entry) {
        byte[] digest = new byte[LENGTH];
        entry(digest, entry);
        return Bytes.hex(digest);
    }

    /** Returns the digest of a missing key. */
    public static String empty() {
        return "0".repeat(2 * LENGTH);
    }

    private void entry(byte[] digest, KeyEntry entry) {
        value(digest, entry.value());
        if (entry.expireAtMs() != KeyEntry.NEVER) {
            xor(digest, EXPIRES);
        }
    }

    private void value(byte[] digest, Value value) {
        switch (value.type()) {
            case STRING -> {
                mix(digest, number(0));
                StringValue text = (StringValue) value;
                text.forEachPart(0, text.lengthBytes(), (buffer, offset, length) -> {
                    sha1.update(buffer, offset, length);
                    return true;
                });
                mix(digest, Bytes.EMPTY); // completes the pending SHA-1 input
            }
            case LIST -> {
                mix(digest, number(1));
                ((ListValue) value).forEachWhile(element -> {
                    mix(digest, element);
                    return true;
                });
            }
            case HASH -> {
                mix(digest, number(4));
                ((HashValue) value).forEachWhile((field, content) -> {
                    byte[] pair = new byte[LENGTH];
                    mix(pair, field);
                    mix(pair, content);
                    xor(digest, pair);
                    return true;
                });
            }
            case SET -> {
                mix(digest, number(2));
                ((SetValue) value).forEachWhile(member -> {
                    xor(digest, member);
                    return true;
                });
            }
            case ZSET -> {
                mix(digest, number(3));
                SortedSetValue members = (SortedSetValue) value;
                members.forRange(0, members.size(), false, (member, score) -> {
                    byte[] pair = new byte[LENGTH];
                    mix(pair, member);
                    mix(pair, Bytes.latin1(Numbers.formatShortest(score)));
                    xor(digest, pair);
                    return true;
                });
            }
            case STREAM -> {
                mix(digest, number(6));
                stream(digest, (StreamValue) value);
            }
        }
    }

    /** Digests the entries only. Consumer groups are not included. */
    private void stream(byte[] digest, StreamValue stream) {
        StreamCursor cursor = stream.cursor(StreamId.MIN, StreamId.MAX, false);
        while (cursor.next()) {
            mix(digest, Bytes.latin1(cursor.id().toString().replace('-', '.')));
            while (cursor.nextField()) {
                mix(digest, cursor.pack().get(cursor.field()));
                mix(digest, cursor.pack().get(cursor.value()));
            }
        }
    }

    /** Encodes in network byte order, as Redis does. */
    private static byte[] number(int value) {
        return new byte[] {(byte) (value >>> 24), (byte) (value >>> 16), (byte) (value >>> 8), (byte) value};
    }

    private void xor(byte[] digest, byte[] bytes) {
        byte[] hash = sha1.digest(bytes);
        for (int i = 0; i < LENGTH; i++) {
            digest[i] ^= hash[i];
        }
    }

    private void mix(byte[] digest, byte[] bytes) {
        xor(digest, bytes);
        System.arraycopy(sha1.digest(digest), 0, digest, 0, LENGTH);
    }
}
