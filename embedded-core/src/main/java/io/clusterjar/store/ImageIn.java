package io.clusterjar.store;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Memory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Reads what {@link ImageOut} has written, in the same order. What is read can be trusted only after {@link #end}, and
 * blocks are not there before. One thread at a time; at the end there may be another that helps.
 */
public final class ImageIn {
    /** Where the bytes come from. One thread at a time. */
    public interface Origin {
        /** Reads some bytes, one at least; how many, or -1 when all were read. */
        int read(byte[] into, int offset, int length);

        /** Leaves out the next {@code bytes}. */
        void skip(long bytes);
    }

    private record Block(long at, Consumer<Part> reader) {}

    private final Part first;
    private final Part second;
    private final Memory memory;
    private final byte[] head;
    private int headAt = Long.BYTES;
    private final List<Block> blocks = new ArrayList<>();
    /** Where the next one begins. */
    private long blockAt;
    /** Where the last one has to end. */
    private final long endAt;

    /**
     * Reads the same bytes from two origins, of which the second may be used by another thread.
     *
     * @param lengthBytes how many they are
     * @param memory where the arrays are made
     */
    public ImageIn(Origin first, Origin second, long lengthBytes, Memory memory) {
        this.first = new Part(first);
        this.second = new Part(second);
        this.memory = memory;
        endAt = lengthBytes - Long.BYTES;
        long headBytes = endAt < Long.BYTES ? 0 : Bytes.longLe(this.first.bytes(Long.BYTES), 0);
        if (headBytes < Long.BYTES || headBytes > Math.min(endAt, Integer.MAX_VALUE - Long.BYTES)) {
            throw new CorruptImage("invalid checkpoint header length " + headBytes);
        }
        head = new byte[(int) headBytes];
        Bytes.putLongLe(head, 0, headBytes);
        this.first.read(head, Long.BYTES, head.length - Long.BYTES);
        blockAt = headBytes;
    }

    /** Reads a number. */
    public long number() {
        return Bytes.longLe(head, take(Long.BYTES));
    }

    private int take(int bytes) {
        if (bytes > head.length - headAt) {
            throw new CorruptImage("truncated checkpoint header");
        }
        headAt += bytes;
        return headAt - bytes;
    }

    /** Reads a number that is a count or an index. */
    public int count() {
        long value = number();
        if (value < 0 || value > Integer.MAX_VALUE) {
            throw new CorruptImage("invalid count " + value);
        }
        return (int) value;
    }

    /** Reads how many numbers follow at least: never more than there are. */
    int length() {
        int length = count();
        if (length > (head.length - headAt) / Long.BYTES) {
            throw new CorruptImage("list length " + length + " exceeds the checkpoint header");
        }
        return length;
    }

    /** Reads a few bytes. */
    public byte[] bytes() {
        int length = count();
        int at = take(length);
        return Arrays.copyOfRange(head, at, at + length);
    }

    // ---- blocks, which are given at the end, by any thread

    void byteBlock(Consumer<byte[]> taker) {
        int length = count();
        block((long) length * Byte.BYTES, part -> taker.accept(part.bytes(length)));
    }

    void intBlock(Consumer<int[]> taker) {
        int length = count();
        block((long) length * Integer.BYTES, part -> taker.accept(part.ints(length)));
    }

    void longBlock(Consumer<long[]> taker) {
        int length = count();
        block((long) length * Long.BYTES, part -> taker.accept(part.longs(length)));
    }

    private void block(long lengthBytes, Consumer<Part> reader) {
        if (lengthBytes > endAt - blockAt) {
            throw new CorruptImage("a block of " + lengthBytes + " bytes exceeds the checkpoint file");
        }
        blocks.add(new Block(blockAt, reader));
        blockAt += lengthBytes;
    }

    /**
     * Reads the blocks: all is there then.
     *
     * @throws CorruptImage when there is more, or the checksum is wrong
     */
    public void end() {
        if (headAt != head.length || blockAt != endAt) {
            throw new CorruptImage("unexpected data at the end of the checkpoint");
        }
        long[] sums = new long[blocks.size()];
        AtomicInteger next = new AtomicInteger();
        memory.fill(() -> readBlocks(first, next, sums), () -> readBlocks(second, next, sums));
        ImageSum sum = new ImageSum();
        sum.add(sumOfHead());
        for (long sumOfBlock : sums) {
            sum.add(sumOfBlock);
        }
        first.goTo(endAt);
        if (!Arrays.equals(first.bytes(Long.BYTES), sum.bytes())) {
            throw new CorruptImage("wrong checkpoint checksum");
        }
    }

    private long sumOfHead() {
        CRC32C crc = new CRC32C();
        crc.update(head);
        return crc.getValue();
    }

    /** Reads those blocks that nobody else reads. */
    private void readBlocks(Part part, AtomicInteger next, long[] sums) {
        for (int i; (i = next.getAndIncrement()) < sums.length; ) {
            Block block = blocks.get(i);
            part.goTo(block.at);
            part.crc.reset();
            block.reader.accept(part);
            sums[i] = part.crc.getValue();
        }
    }

    /** What one thread reads, from the beginning on. */
    private static final class Part {
        private final Origin origin;
        private final ByteBuffer buffer =
                ByteBuffer.allocate(ImageOut.BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        private final CRC32C crc = new CRC32C();
        private long at;

        Part(Origin origin) {
            this.origin = origin;
        }

        void goTo(long newAt) {
            if (newAt > at) {
                origin.skip(newAt - at);
                at = newAt;
            }
        }

        void read(byte[] into, int offset, int length) {
            for (int done = 0; done < length; ) {
                int count = origin.read(into, offset + done, length - done);
                if (count <= 0) {
                    throw new CorruptImage("truncated checkpoint");
                }
                crc.update(into, offset + done, count);
                done += count;
            }
            at += length;
        }

        byte[] bytes(int length) {
            byte[] bytes = new byte[length];
            read(bytes, 0, length);
            return bytes;
        }

        int[] ints(int length) {
            int[] values = new int[length];
            for (int done = 0; done < length; ) {
                int count = Math.min(length - done, ImageOut.BUFFER_BYTES / Integer.BYTES);
                read(buffer.array(), 0, count * Integer.BYTES);
                buffer.asIntBuffer().get(values, done, count);
                done += count;
            }
            return values;
        }

        long[] longs(int length) {
            long[] values = new long[length];
            for (int done = 0; done < length; ) {
                int count = Math.min(length - done, ImageOut.BUFFER_BYTES / Long.BYTES);
                read(buffer.array(), 0, count * Long.BYTES);
                buffer.asLongBuffer().get(values, done, count);
                done += count;
            }
            return values;
        }
    }
}
