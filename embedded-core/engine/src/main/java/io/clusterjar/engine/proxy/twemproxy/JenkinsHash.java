package io.clusterjar.engine.proxy.twemproxy;

/** Bob Jenkins' lookup3 hash (2006), with libmemcached's initial value. */
final class JenkinsHash {
    private static final int START = 0xdeadbeef + 13;
    private static final int BLOCK_BYTES = 12;

    private int a;
    private int b;
    private int c;

    private JenkinsHash(int lengthBytes) {
        a = START + lengthBytes;
        b = a;
        c = a;
    }

    static int hash(byte[] buffer, int offset, int length) {
        JenkinsHash state = new JenkinsHash(length);
        int at = offset;
        int remaining = length;
        for (; remaining > BLOCK_BYTES; remaining -= BLOCK_BYTES, at += BLOCK_BYTES) {
            state.add(buffer, at, BLOCK_BYTES);
            state.mix();
        }
        if (remaining > 0) {
            state.add(buffer, at, remaining);
            state.finish();
        }
        return state.c;
    }

    private void add(byte[] buffer, int at, int count) {
        a += KeyHash.readPartialInt(buffer, at, count);
        b += KeyHash.readPartialInt(buffer, at + 4, Math.max(0, count - 4));
        c += KeyHash.readPartialInt(buffer, at + 8, Math.max(0, count - 8));
    }

    private void mix() {
        a = (a - c) ^ Integer.rotateLeft(c, 4);
        c += b;
        b = (b - a) ^ Integer.rotateLeft(a, 6);
        a += c;
        c = (c - b) ^ Integer.rotateLeft(b, 8);
        b += a;
        a = (a - c) ^ Integer.rotateLeft(c, 16);
        c += b;
        b = (b - a) ^ Integer.rotateLeft(a, 19);
        a += c;
        c = (c - b) ^ Integer.rotateLeft(b, 4);
        b += a;
    }

    private void finish() {
        c = (c ^ b) - Integer.rotateLeft(b, 14);
        a = (a ^ c) - Integer.rotateLeft(c, 11);
        b = (b ^ a) - Integer.rotateLeft(a, 25);
        c = (c ^ b) - Integer.rotateLeft(b, 16);
        a = (a ^ c) - Integer.rotateLeft(c, 4);
        b = (b ^ a) - Integer.rotateLeft(a, 14);
        c = (c ^ b) - Integer.rotateLeft(b, 24);
    }
}
