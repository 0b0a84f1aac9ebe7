package io.clusterjar.timeseries;

import io.clusterjar.engine.store.ModuleInput;
import io.clusterjar.engine.store.ModuleOutput;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;

/**
 * Consecutive samples in ascending order, in the bit stream of Redis' module. Bits fill 64-bit words from the least
 * significant one. An uncompressed sample is a timestamp and a double. A compressed chunk keeps its first sample outside
 * the stream, and encodes each later one in two parts:
 *
 * <pre>
 * change of the gap between timestamps    XOR with the previous value
 * 0                 none                  0                                   none
 * 10      5 bits                          10  bits                            within the previous window
 * 110     8 bits                          11  leading(5) length-1(6) bits     with a new window
 * 1110    11 bits
 * 11110   15 bits
 * 111110  32 bits
 * 111111  64 bits
 * </pre>
 */
final class Chunk {
    private static final int[] GAP_BITS = {0, 5, 8, 11, 15, 32, 64};
    private static final int LONGEST_PREFIX = GAP_BITS.length - 1;
    private static final int LEADING_BITS = 5;
    private static final int LENGTH_BITS = 6;
    private static final int MAX_LEADING = (1 << LEADING_BITS) - 1;
    private static final int NO_WINDOW = 32;
    private static final int OVERHEAD_BYTES = 264;

    /** The most words that one sample adds. */
    private static final int SAMPLE_WORDS = 3;

    private final boolean compressed;
    /** The size that the chunk has in Redis. The array grows on demand. */
    private int sizeBytes;

    private long[] words;
    private long firstTimestamp;
    private long firstValueBits;
    private final Reader end = new Reader();
    private final Reader beforeLast = new Reader();

    Chunk(boolean compressed, int sizeBytes) {
        this.compressed = compressed;
        this.sizeBytes = sizeBytes;
        words = new long[0];
    }

    int count() {
        return end.index;
    }

    int sizeBytes() {
        return sizeBytes;
    }

    int usedBytes() {
        return Math.ceilDiv(end.bit, Long.SIZE) * Long.BYTES;
    }

    long memoryBytes() {
        return OVERHEAD_BYTES + (long) words.length * Long.BYTES;
    }

    long firstTimestamp() {
        return firstTimestamp;
    }

    long lastTimestamp() {
        return end.timestamp;
    }

    double lastValue() {
        return end.value();
    }

    /** Appends a later sample if it fits. Otherwise, {@link #replaceLast} is invalid until the next append. */
    boolean tryAppend(long timestamp, double value) {
        encode(timestamp, value);
        if (usedBytes() > sizeBytes) {
            removeLast();
            return false;
        }
        return true;
    }

    /** Appends a later sample, and enlarges the chunk if necessary. */
    void append(long timestamp, double value) {
        encode(timestamp, value);
        sizeBytes = Math.max(sizeBytes, usedBytes());
    }

    /** Replaces the value of the last sample. It takes constant time, unless an append has failed since. */
    void replaceLast(double value) {
        long timestamp = end.timestamp;
        if (beforeLast.index == end.index) {
            beforeLast.moveTo(new Reader());
            while (beforeLast.index < end.index - 1) {
                beforeLast.next();
            }
        }
        removeLast();
        append(timestamp, value);
    }

    private void removeLast() {
        int word = beforeLast.bit / Long.SIZE;
        words[word] &= mask(beforeLast.bit % Long.SIZE);
        Arrays.fill(words, word + 1, Math.min(words.length, word + 1 + SAMPLE_WORDS), 0);
        end.moveTo(beforeLast);
    }

    private void encode(long timestamp, double value) {
        int neededWords = end.bit / Long.SIZE + 1 + SAMPLE_WORDS;
        if (neededWords > words.length) {
            int doubled = Math.min(2 * words.length, sizeBytes / Long.BYTES + 1 + SAMPLE_WORDS);
            words = Arrays.copyOf(words, Math.max(neededWords, doubled));
        }
        beforeLast.moveTo(end);
        long valueBits = Double.doubleToRawLongBits(value);
        if (end.index == 0) {
            firstTimestamp = timestamp;
            firstValueBits = valueBits;
        }
        if (!compressed) {
            write(timestamp, Long.SIZE);
            write(valueBits, Long.SIZE);
        } else if (end.index > 0) {
            encodeGap(timestamp - end.timestamp);
            encodeChange(valueBits ^ end.valueBits);
        }
        end.index++;
        end.timestamp = timestamp;
        end.valueBits = valueBits;
    }

    private void encodeGap(long gap) {
        long change = gap - end.gap;
        int ones = change == 0 ? 0 : 1;
        while (ones > 0 && signExtend(change, GAP_BITS[ones]) != change) {
            ones++;
        }
        write(mask(ones), Math.min(ones + 1, LONGEST_PREFIX));
        write(change, GAP_BITS[ones]);
        end.gap = gap;
    }

    private void encodeChange(long xor) {
        write(xor == 0 ? 0 : 1, 1);
        if (xor == 0) {
            return;
        }
        int leading = Math.min(MAX_LEADING, Long.numberOfLeadingZeros(xor));
        int trailing = Long.numberOfTrailingZeros(xor);
        int length = Long.SIZE - leading - trailing;
        if (leading >= end.leading && trailing >= end.trailing && end.window() < LEADING_BITS + LENGTH_BITS + length) {
            write(0, 1);
        } else {
            write(1, 1);
            write(leading, LEADING_BITS);
            write(length - 1, LENGTH_BITS);
            end.leading = leading;
            end.trailing = trailing;
        }
        write(xor >>> end.trailing, end.window());
    }

    private void write(long value, int bits) {
        long masked = value & mask(bits);
        int word = end.bit / Long.SIZE;
        int shift = end.bit % Long.SIZE;
        words[word] |= masked << shift;
        if (shift + bits > Long.SIZE) {
            words[word + 1] |= masked >>> (Long.SIZE - shift);
        }
        end.bit += bits;
    }

    private static long mask(int bits) {
        return bits == Long.SIZE ? -1 : (1L << bits) - 1;
    }

    private static long signExtend(long value, int bits) {
        return value << (Long.SIZE - bits) >> (Long.SIZE - bits);
    }

    Reader reader() {
        return new Reader();
    }

    Chunk copy() {
        Chunk copy = new Chunk(compressed, sizeBytes);
        copy.words = words.clone();
        copy.firstTimestamp = firstTimestamp;
        copy.firstValueBits = firstValueBits;
        copy.end.moveTo(end);
        copy.beforeLast.moveTo(beforeLast);
        return copy;
    }

    void save(ModuleOutput out) {
        long[] header = compressed
                ? new long[] {
                    sizeBytes,
                    count(),
                    end.bit,
                    firstValueBits,
                    firstTimestamp,
                    end.timestamp,
                    end.gap,
                    end.valueBits,
                    end.leading,
                    end.trailing
                }
                : new long[] {firstTimestamp, count(), sizeBytes};
        for (long field : header) {
            out.unsigned(field);
        }
        byte[] stream = new byte[sizeBytes];
        for (int offset = 0; offset < usedBytes(); offset += Long.BYTES) {
            Bytes.putLongLe(stream, offset, words[offset / Long.BYTES]);
        }
        out.string(stream, 0, stream.length);
    }

    /** Reads a chunk, and checks that its stream has the declared samples in ascending order. */
    static Chunk load(ModuleInput in, boolean compressed) {
        long[] header = new long[compressed ? 10 : 3];
        for (int i = 0; i < header.length; i++) {
            header[i] = in.unsigned();
        }
        byte[] stream = in.string();
        long count = header[1];
        if (header[compressed ? 0 : 2] != stream.length
                || stream.length > 2 * Settings.MAX_CHUNK_BYTES
                || count < 0
                || count > 1 + (long) stream.length * Byte.SIZE) {
            throw in.corrupt("a time series chunk has an invalid size");
        }
        in.reserveMemory(OVERHEAD_BYTES + 2L * stream.length);
        Chunk chunk = new Chunk(compressed, Math.ceilDiv(stream.length, Long.BYTES) * Long.BYTES);
        byte[] padded = Arrays.copyOf(stream, chunk.sizeBytes + (1 + SAMPLE_WORDS) * Long.BYTES);
        chunk.words = new long[padded.length / Long.BYTES];
        Arrays.setAll(chunk.words, word -> Bytes.longLe(padded, word * Long.BYTES));
        if (count > 0) {
            chunk.firstValueBits = compressed ? header[3] : chunk.words[1];
            chunk.firstTimestamp = compressed ? header[4] : chunk.words[0];
        }
        if (!chunk.scan((int) count, stream.length * Byte.SIZE)
                || (compressed && count > 0 && (header[2] != chunk.end.bit || header[5] != chunk.end.timestamp))) {
            throw in.corrupt("a time series chunk has invalid samples");
        }
        return chunk;
    }

    /** Finds the end of a loaded stream, and drops what follows it. Returns false if the stream is invalid. */
    private boolean scan(int count, int limitBits) {
        while (end.index < count) {
            beforeLast.moveTo(end);
            end.decode();
            long earliest = beforeLast.index == 0 ? -1 : beforeLast.timestamp;
            if (end.bit > limitBits || end.timestamp <= earliest || end.trailing < 0) {
                return false;
            }
        }
        words = Arrays.copyOf(words, end.bit / Long.SIZE + 1);
        words[words.length - 1] &= mask(end.bit % Long.SIZE);
        return true;
    }

    /** The state of the decoder after a number of samples, which is also that of the encoder. */
    final class Reader implements SampleCursor {
        private int index;
        private int bit;
        private long timestamp;
        private long gap;
        private long valueBits;
        private int leading = NO_WINDOW;
        private int trailing = NO_WINDOW;

        @Override
        public boolean next() {
            if (index == count()) {
                return false;
            }
            decode();
            return true;
        }

        @Override
        public long timestamp() {
            return timestamp;
        }

        @Override
        public double value() {
            return Double.longBitsToDouble(valueBits);
        }

        Reader copy() {
            Reader copy = new Reader();
            copy.moveTo(this);
            return copy;
        }

        private void moveTo(Reader other) {
            index = other.index;
            bit = other.bit;
            timestamp = other.timestamp;
            gap = other.gap;
            valueBits = other.valueBits;
            leading = other.leading;
            trailing = other.trailing;
        }

        private int window() {
            return Long.SIZE - leading - trailing;
        }

        private void decode() {
            if (!compressed) {
                timestamp = read(Long.SIZE);
                valueBits = read(Long.SIZE);
            } else if (index == 0) {
                timestamp = firstTimestamp;
                valueBits = firstValueBits;
            } else {
                decodeGap();
                decodeChange();
            }
            index++;
        }

        private void decodeGap() {
            int ones = 0;
            while (ones < LONGEST_PREFIX && read(1) == 1) {
                ones++;
            }
            gap += signExtend(read(GAP_BITS[ones]), GAP_BITS[ones]);
            timestamp += gap;
        }

        private void decodeChange() {
            if (read(1) == 0) {
                return;
            }
            if (read(1) == 1) {
                leading = (int) read(LEADING_BITS);
                trailing = Long.SIZE - leading - ((int) read(LENGTH_BITS) + 1);
            }
            valueBits ^= read(window()) << trailing;
        }

        private long read(int bits) {
            int word = bit / Long.SIZE;
            int shift = bit % Long.SIZE;
            long value = words[word] >>> shift;
            if (shift + bits > Long.SIZE) {
                value |= words[word + 1] << (Long.SIZE - shift);
            }
            bit += bits;
            return value & mask(bits);
        }
    }
}
