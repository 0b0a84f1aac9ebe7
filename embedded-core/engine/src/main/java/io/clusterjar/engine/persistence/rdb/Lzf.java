package io.clusterjar.engine.persistence.rdb;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * LZF compression for RDB strings. It chooses the same matches as Redis' build of liblzf, so payloads are identical.
 * Not thread-safe.
 */
final class Lzf {
    private static final int HASH_LOG = 16;
    private static final int HASH_SIZE = 1 << HASH_LOG;
    private static final int MAX_LITERALS = 1 << 5;
    private static final int MAX_OFFSET = 1 << 13;
    private static final int MAX_MATCH = (1 << 8) + (1 << 3);
    private static final int UNROLLED = 16;
    /** Upper bound on the expansion ratio of valid compressed data. */
    private static final int MAX_RATIO = 100;

    /** Up to this much total input, the full hash table is not allocated, because clearing it would dominate. */
    private static final int SMALL_INPUT_BYTES = 4 * 1024;

    /** The last position of each hash, plus {@link #base}. Null while the total input is small. */
    private int @Nullable [] positions;
    /** The substitute for one short string: an open-addressing table of (slot + 1, position) pairs. */
    private int[] smallTable = {};

    private int base = 1;

    /**
     * Compresses into {@code out}.
     *
     * @return the compressed length, or 0 if it would exceed {@code limit}
     */
    int compress(byte[] in, int offset, int length, byte[] out, int limit) {
        if (length < 3 || limit == 0) {
            return 0;
        }
        if (positions == null && base + length <= SMALL_INPUT_BYTES) {
            smallTable = new int[8 * Integer.highestOneBit(length)]; // at least half of the pairs stay free
        } else if (positions == null) {
            positions = new int[HASH_SIZE];
        } else if (base > Integer.MAX_VALUE - length - 1) {
            Arrays.fill(positions, 0);
            base = 1;
        }
        int zero = base - offset; // input index i is stored as zero + i
        base += length;
        int end = offset + length;
        int ip = offset;
        int op = 1;
        int literals = 0;
        int hash = first(in, ip);
        while (ip < end - 2) {
            hash = next(hash, in, ip);
            int ref = put(slot(hash), zero + ip) - zero;
            int distance = ip - ref - 1;
            if (ref > offset
                    && distance < MAX_OFFSET
                    && in[ref + 2] == in[ip + 2]
                    && in[ref] == in[ip]
                    && in[ref + 1] == in[ip + 1]) {
                int start = literals == 0 ? op - 1 : op;
                if (start + 4 >= limit) {
                    return 0;
                }
                out[op - literals - 1] = (byte) (literals - 1);
                op = start;
                int matched = matchLength(in, ref, ip, end) - 2;
                if (matched < 7) {
                    out[op++] = (byte) ((distance >> 8) + (matched << 5));
                } else {
                    out[op++] = (byte) ((distance >> 8) + (7 << 5));
                    out[op++] = (byte) (matched - 7);
                }
                out[op++] = (byte) distance;
                literals = 0;
                op++;
                ip += matched + 2;
                if (ip >= end - 2) {
                    break;
                }
                ip -= 2;
                hash = next(first(in, ip), in, ip);
                put(slot(hash), zero + ip++);
                hash = next(hash, in, ip);
                put(slot(hash), zero + ip++);
            } else {
                if (op >= limit) {
                    return 0;
                }
                literals++;
                out[op++] = in[ip++];
                if (literals == MAX_LITERALS) {
                    out[op - literals - 1] = (byte) (literals - 1);
                    literals = 0;
                    op++;
                }
            }
        }
        if (op + 3 > limit) {
            return 0;
        }
        while (ip < end) {
            literals++;
            out[op++] = in[ip++];
            if (literals == MAX_LITERALS) {
                out[op - literals - 1] = (byte) (literals - 1);
                literals = 0;
                op++;
            }
        }
        if (literals == 0) {
            return op - 1;
        }
        out[op - literals - 1] = (byte) (literals - 1);
        return op;
    }

    /** Records the position of a hash and returns its previous position, or 0. */
    private int put(int slot, int position) {
        int[] all = positions;
        if (all != null) {
            int before = all[slot];
            all[slot] = position;
            return before;
        }
        int mask = smallTable.length - 1;
        int at = 2 * slot & mask;
        while (smallTable[at] != 0 && smallTable[at] != slot + 1) {
            at = at + 2 & mask;
        }
        int before = smallTable[at + 1];
        smallTable[at] = slot + 1;
        smallTable[at + 1] = position;
        return before;
    }

    /** Returns the length of the match between {@code ref} and {@code ip} as liblzf computes it, at least 3. */
    private static int matchLength(byte[] in, int ref, int ip, int end) {
        int length = 2;
        int max = Math.min(end - ip - length, MAX_MATCH);
        if (max > UNROLLED) {
            for (int i = 0; i < UNROLLED; i++) {
                length++;
                if (in[ref + length] != in[ip + length]) {
                    return length;
                }
            }
        }
        do {
            length++;
        } while (length < max && in[ref + length] == in[ip + length]);
        return length;
    }

    private static int first(byte[] in, int at) {
        return (in[at] & 0xff) << 8 | (in[at + 1] & 0xff);
    }

    private static int next(int hash, byte[] in, int at) {
        return hash << 8 | (in[at + 2] & 0xff);
    }

    private static int slot(int hash) {
        return (hash >>> (3 * 8 - HASH_LOG)) - hash * 5 & HASH_SIZE - 1;
    }

    /** Returns true if the compression ratio is possible. Checked before the output is allocated. */
    static boolean isPlausible(long compressedBytes, long plainBytes) {
        return plainBytes <= compressedBytes * MAX_RATIO;
    }

    /** Decompresses into {@code out}. Returns true if the input is valid and fills it exactly. */
    static boolean decompress(byte[] in, int offset, int length, byte[] out) {
        int ip = offset;
        int end = offset + length;
        int op = 0;
        while (ip < end) {
            int control = in[ip++] & 0xff;
            if (control < 1 << 5) {
                int literals = control + 1;
                if (literals > end - ip || literals > out.length - op) {
                    return false;
                }
                System.arraycopy(in, ip, out, op, literals);
                ip += literals;
                op += literals;
            } else {
                int matched = control >> 5;
                if (matched == 7) {
                    if (ip == end) {
                        return false;
                    }
                    matched += in[ip++] & 0xff;
                }
                if (ip == end) {
                    return false;
                }
                int ref = op - ((control & 0x1f) << 8) - (in[ip++] & 0xff) - 1;
                matched += 2;
                if (ref < 0 || matched > out.length - op) {
                    return false;
                }
                for (int i = 0; i < matched; i++) {
                    out[op++] = out[ref++];
                }
            }
        }
        return op == out.length;
    }
}
