package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Digests;
import io.clusterjar.engine.util.TextHash;
import java.security.MessageDigest;
import java.util.zip.CRC32;

/**
 * twemproxy's 32-bit key hashes. They reproduce its quirks bit for bit, because existing data was distributed with
 * them. Where twemproxy reads signed chars, bytes from 0x80 are negative.
 */
enum KeyHash {
    ONE_AT_A_TIME {
        @Override
        int of(byte[] buffer, int offset, int length) {
            int hash = 0;
            for (int i = offset; i < offset + length; i++) {
                hash += buffer[i];
                hash += hash << 10;
                hash ^= hash >>> 6;
            }
            hash += hash << 3;
            hash ^= hash >>> 11;
            return hash + (hash << 15);
        }
    },
    /** The first four bytes of the digest. */
    MD5 {
        @Override
        int of(byte[] buffer, int offset, int length) {
            MessageDigest digest = Digests.of("MD5");
            digest.update(buffer, offset, length);
            return Bytes.intLe(digest.digest(), 0);
        }
    },
    /** Not truncated to 16 bits. */
    CRC16 {
        @Override
        int of(byte[] buffer, int offset, int length) {
            return Slots.wideCrc16(buffer, offset, length);
        }
    },
    /** Fifteen bits of the checksum, as in libmemcached. */
    CRC32 {
        @Override
        int of(byte[] buffer, int offset, int length) {
            return CRC32A.of(buffer, offset, length) >>> 16 & 0x7fff;
        }
    },
    CRC32A {
        @Override
        int of(byte[] buffer, int offset, int length) {
            CRC32 checksum = new CRC32();
            checksum.update(buffer, offset, length);
            return (int) checksum.getValue();
        }
    },
    FNV1_64 {
        @Override
        int of(byte[] buffer, int offset, int length) {
            long hash = FNV_OFFSET_64;
            for (int i = offset; i < offset + length; i++) {
                hash = hash * FNV_PRIME_64 ^ buffer[i];
            }
            return (int) hash;
        }
    },
    /** Computed in 32 bits despite its name. */
    FNV1A_64 {
        @Override
        int of(byte[] buffer, int offset, int length) {
            int hash = (int) FNV_OFFSET_64;
            for (int i = offset; i < offset + length; i++) {
                hash = (hash ^ buffer[i]) * (int) FNV_PRIME_64;
            }
            return hash;
        }
    },
    FNV1_32 {
        @Override
        int of(byte[] buffer, int offset, int length) {
            int hash = FNV_OFFSET_32;
            for (int i = offset; i < offset + length; i++) {
                hash = hash * FNV_PRIME_32 ^ buffer[i];
            }
            return hash;
        }
    },
    FNV1A_32 {
        @Override
        int of(byte[] buffer, int offset, int length) {
            int hash = FNV_OFFSET_32;
            for (int i = offset; i < offset + length; i++) {
                hash = (hash ^ buffer[i]) * FNV_PRIME_32;
            }
            return hash;
        }
    },
    HSIEH {
        @Override
        int of(byte[] buffer, int offset, int length) {
            int hash = 0;
            int at = offset;
            for (int blocks = length >> 2; blocks > 0; blocks--, at += 4) {
                hash += Bytes.shortLe(buffer, at);
                hash = hash << 16 ^ Bytes.shortLe(buffer, at + 2) << 11 ^ hash;
                hash += hash >>> 11;
            }
            switch (length & 3) {
                case 3 -> {
                    hash += Bytes.shortLe(buffer, at);
                    hash ^= hash << 16;
                    hash ^= buffer[at + 2] << 18;
                    hash += hash >>> 11;
                }
                case 2 -> {
                    hash += Bytes.shortLe(buffer, at);
                    hash ^= hash << 11;
                    hash += hash >>> 17;
                }
                case 1 -> {
                    hash += buffer[at] & 0xff;
                    hash ^= hash << 10;
                    hash += hash >>> 1;
                }
                default -> {}
            }
            hash ^= hash << 3;
            hash += hash >>> 5;
            hash ^= hash << 4;
            hash += hash >>> 17;
            hash ^= hash << 25;
            return hash + (hash >>> 6);
        }
    },
    MURMUR {
        @Override
        int of(byte[] buffer, int offset, int length) {
            int hash = 0xdeadbeef * length ^ length;
            int at = offset;
            int remaining = length;
            for (; remaining >= 4; remaining -= 4, at += 4) {
                int word = Bytes.intLe(buffer, at) * MURMUR_FACTOR;
                word ^= word >>> 24;
                hash = hash * MURMUR_FACTOR ^ word * MURMUR_FACTOR;
            }
            if (remaining > 0) {
                hash = (hash ^ readPartialInt(buffer, at, remaining)) * MURMUR_FACTOR;
            }
            hash ^= hash >>> 13;
            hash *= MURMUR_FACTOR;
            return hash ^ hash >>> 15;
        }
    },
    JENKINS {
        @Override
        int of(byte[] buffer, int offset, int length) {
            return JenkinsHash.hash(buffer, offset, length);
        }
    };

    private static final long FNV_OFFSET_64 = TextHash.OFFSET;
    private static final long FNV_PRIME_64 = TextHash.PRIME;
    private static final int FNV_OFFSET_32 = 0x811C9DC5;
    private static final int FNV_PRIME_32 = 0x01000193;
    private static final int MURMUR_FACTOR = 0x5bd1e995;

    /** Hashes a non-empty range. */
    abstract int of(byte[] buffer, int offset, int length);

    /** Reads up to four bytes as a little-endian number. */
    static int readPartialInt(byte[] buffer, int at, int count) {
        int word = 0;
        for (int i = 0; i < Math.min(count, 4); i++) {
            word |= (buffer[at + i] & 0xff) << 8 * i;
        }
        return word;
    }
}
