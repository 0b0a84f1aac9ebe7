package io.clusterjar.engine.scripting;

import io.clusterjar.engine.util.Bytes;
import java.nio.ByteBuffer;

/**
 * SHA-1 for script digests. {@code MessageDigest} would load the security providers, which takes longer than everything
 * else in a first script call.
 */
final class Sha1 {
    private static final int BLOCK_BYTES = 64;
    private static final int LENGTH_BYTES = 8;
    private static final int ROUNDS = 80;

    private final int[] state = {0x67452301, 0xEFCDAB89, 0x98BADCFE, 0x10325476, 0xC3D2E1F0};
    private final int[] words = new int[ROUNDS];

    private Sha1() {}

    static String hex(byte[] bytes, int offset, int length) {
        Sha1 sha1 = new Sha1();
        int fullBlockBytes = length - length % BLOCK_BYTES;
        sha1.add(ByteBuffer.wrap(bytes, offset, fullBlockBytes));
        int remaining = length - fullBlockBytes;
        byte[] end = new byte[remaining + 1 + LENGTH_BYTES <= BLOCK_BYTES ? BLOCK_BYTES : 2 * BLOCK_BYTES];
        System.arraycopy(bytes, offset + fullBlockBytes, end, 0, remaining);
        end[remaining] = (byte) 0x80;
        ByteBuffer last = ByteBuffer.wrap(end);
        last.putLong(end.length - LENGTH_BYTES, 8L * length);
        sha1.add(last);
        ByteBuffer digest = ByteBuffer.allocate(Integer.BYTES * sha1.state.length);
        for (int part : sha1.state) {
            digest.putInt(part);
        }
        return Bytes.hex(digest.array());
    }

    private void add(ByteBuffer blocks) {
        while (blocks.hasRemaining()) {
            for (int i = 0; i < BLOCK_BYTES / Integer.BYTES; i++) {
                words[i] = blocks.getInt();
            }
            for (int i = BLOCK_BYTES / Integer.BYTES; i < ROUNDS; i++) {
                words[i] = Integer.rotateLeft(words[i - 3] ^ words[i - 8] ^ words[i - 14] ^ words[i - 16], 1);
            }
            compress();
        }
    }

    private void compress() {
        int a = state[0];
        int b = state[1];
        int c = state[2];
        int d = state[3];
        int e = state[4];
        for (int i = 0; i < ROUNDS; i++) {
            int mixed =
                    switch (i / 20) {
                        case 0 -> (b & c | ~b & d) + 0x5A827999;
                        case 1 -> (b ^ c ^ d) + 0x6ED9EBA1;
                        case 2 -> (b & c | b & d | c & d) + 0x8F1BBCDC;
                        default -> (b ^ c ^ d) + 0xCA62C1D6;
                    };
            int next = Integer.rotateLeft(a, 5) + mixed + e + words[i];
            e = d;
            d = c;
            c = Integer.rotateLeft(b, 30);
            b = a;
            a = next;
        }
        state[0] += a;
        state[1] += b;
        state[2] += c;
        state[3] += d;
        state[4] += e;
    }
}
