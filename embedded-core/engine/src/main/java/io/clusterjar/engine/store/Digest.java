package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import java.security.MessageDigest;

/** A digest as Redis computes it: ordered data is mixed in (XOR, then SHA-1), and unordered data is only XORed. */
public final class Digest {
    static final int LENGTH_BYTES = 20;

    private static final byte[] FIELD_EXPIRES = Bytes.latin1("!!hexpire!!");

    /** SHA-1, or a {@link FingerprintHash} if the result need not match Redis. */
    private final MessageDigest function;

    private final boolean marksFieldTtls;
    private final byte[] state = new byte[LENGTH_BYTES];

    Digest(MessageDigest function, boolean marksFieldTtls) {
        this.marksFieldTtls = marksFieldTtls;
        this.function = function;
    }

    byte[] bytes() {
        return state;
    }

    void xor(byte[] bytes) {
        byte[] hash = function.digest(bytes);
        for (int i = 0; i < LENGTH_BYTES; i++) {
            state[i] ^= hash[i];
        }
    }

    /** Adds one of several unordered pairs, such as a field and its value. */
    void xorPair(byte[] first, byte[] second) {
        xorField(first, second, false);
    }

    /** Adds a hash field with its value and the presence of a TTL. */
    void xorField(byte[] field, byte[] value, boolean hasTtl) {
        Digest pair = new Digest(function, marksFieldTtls);
        pair.mix(field);
        pair.mix(value);
        if (hasTtl && marksFieldTtls) {
            pair.xor(FIELD_EXPIRES);
        }
        xor(pair.state);
    }

    void mix(byte[] bytes) {
        xor(bytes);
        System.arraycopy(function.digest(state), 0, state, 0, LENGTH_BYTES);
    }

    /** Mixes in a number in network byte order. */
    void mix(int number) {
        byte[] bytes = new byte[Integer.BYTES];
        Bytes.putIntBe(bytes, 0, number);
        mix(bytes);
    }

    /** Mixes in a string without copying it. */
    void mix(StringValue text) {
        text.forEachPart(0, text.lengthBytes(), (buffer, offset, length) -> {
            function.update(buffer, offset, length);
            return true;
        });
        mix(Bytes.EMPTY); // completes the pending input
    }
}
