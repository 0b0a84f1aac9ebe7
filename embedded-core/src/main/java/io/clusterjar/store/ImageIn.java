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
 * Reads the output of {@link ImageOut} in the order in which it was written. Blocks are delivered, and the checksum is
 * verified, only in {@link #end}, which may use a second thread. Not thread-safe.
 */
public final class ImageIn {
    /** A sequential source of bytes. Not thread-safe. */
    public interface Origin {
        /** Reads at least one byte and returns the count, or -1 at the end. */
        int read(byte[] into, int offset, int length);

        void skip(long bytes);
    }

    private record Block(long at, Consumer<Part> reader) {}

    private final Part first;
    private final Part second;
    private final Memory memory;
    private final byte[] head;
    private int headAt = Long.BYTES;
    private final List<Block> blocks = new ArrayList<>();
    /** Offset of the next block. */
    private long blockAt;
    /** Offset at which the last block must end. */
    private final long endAt;

    /**
     * Creates a reader over two inputs with identical content. Another thread may use the second.
     *
     * @param memory runs the tasks that allocate and fill the arrays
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

    /** Reads a count or an index. */
    public int count() {
        long value = number();
        if (value < 0 || value > Integer.MAX_VALUE) {
            throw new CorruptImage("invalid count " + value);
        }
        return (int) value;
    }

    /** Reads the length of a list of numbers and checks that the header can contain it. */
    int length() {
        int length = count();
        if (length > (head.length - headAt) / Long.BYTES) {
            throw new CorruptImage("list length " + length + " exceeds the checkpoint header");
        }
        return length;
    }

    /** Reads a short byte string from the header. */
    public byte[] bytes() {
        int length = count();
        int at = take(length);
        return Arrays.copyOfRange(head, at, at + length);
    }

    // ---- blocks: consumers are called during end(), on any thread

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
     * Reads all blocks and verifies the checksum.
     *
     * @throws CorruptImage if there is trailing data or the checksum is wrong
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

    /** Claims and reads blocks until none is left. */
    private void readBlocks(Part part, AtomicInteger next, long[] sums) {
        for (int i; (i = next.getAndIncrement()) < sums.length; ) {
            Block block = blocks.get(i);
            part.goTo(block.at);
            part.crc.reset();
            block.reader.accept(part);
            sums[i] = part.crc.getValue();
        }
    }

    /** The input, buffer and checksum of one reading thread. */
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
