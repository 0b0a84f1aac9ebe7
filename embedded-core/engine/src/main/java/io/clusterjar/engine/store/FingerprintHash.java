package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import java.security.MessageDigest;

/**
 * A fast, non-cryptographic replacement for SHA-1 in a {@link Digest}, with 128 bits of state. The result does not
 * depend on how the input is split across updates. Not thread-safe.
 */
final class FingerprintHash extends MessageDigest {
    private static final long FIRST_SEED = 0x243F6A8885A308D3L;
    private static final long SECOND_SEED = 0x13198A2E03707344L;

    private long first = FIRST_SEED;
    private long second = SECOND_SEED;
    /** The bytes after the last complete word, in little-endian order. */
    private long partialWord;

    private long lengthBytes;

    FingerprintHash() {
        super("clusterjar-fingerprint");
    }

    @Override
    protected void engineUpdate(byte input) {
        partialWord |= (input & 0xffL) << (lengthBytes % Long.BYTES * Byte.SIZE);
        if (++lengthBytes % Long.BYTES == 0) {
            absorb(partialWord);
            partialWord = 0;
        }
    }

    @Override
    protected void engineUpdate(byte[] input, int offset, int length) {
        int at = offset;
        int end = offset + length;
        while (at < end && lengthBytes % Long.BYTES != 0) {
            engineUpdate(input[at++]);
        }
        for (; end - at >= Long.BYTES; at += Long.BYTES) {
            absorb(Bytes.longLe(input, at));
            lengthBytes += Long.BYTES;
        }
        while (at < end) {
            engineUpdate(input[at++]);
        }
    }

    @Override
    protected byte[] engineDigest() {
        absorb(partialWord);
        absorb(lengthBytes); // distinguishes trailing zero bytes
        byte[] hash = new byte[Digest.LENGTH_BYTES];
        Bytes.putLongLe(hash, 0, first);
        Bytes.putLongLe(hash, Long.BYTES, second);
        engineReset();
        return hash;
    }

    @Override
    protected void engineReset() {
        first = FIRST_SEED;
        second = SECOND_SEED;
        partialWord = 0;
        lengthBytes = 0;
    }

    /** Adds a word. The step is invertible, so inputs that differ in a single word never collide. */
    private void absorb(long word) {
        long mixed = avalanche(first ^ word);
        first = avalanche(second + mixed);
        second = mixed;
    }

    /** The SplitMix64 finalizer: a bijection in which each input bit affects each output bit. */
    private static long avalanche(long value) {
        long bits = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }
}
