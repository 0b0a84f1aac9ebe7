package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/**
 * Writes the raw arrays of a keyspace, so that they can be loaded without processing individual keys. Not thread-safe.
 *
 * <p>The file starts with a header of numbers, including its own length and the length of each array. Each array
 * follows as a separate block, so that several threads can read them. The file ends with a checksum over the checksums
 * of the header and the blocks.
 */
public final class CheckpointWriter {
    static final int BUFFER_BYTES = 64 * 1024;
    private static final int INITIAL_HEADER_BYTES = 1024;

    /** Receives the output. */
    @FunctionalInterface
    public interface Sink {
        /** Writes bytes. The caller reuses the array afterwards. */
        void write(byte[] bytes, int offset, int length);
    }

    private final Sink sink;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final CRC32C crc = new CRC32C();
    private final CheckpointChecksum sum = new CheckpointChecksum();
    private final List<Runnable> blocks = new ArrayList<>();
    private byte[] header = new byte[INITIAL_HEADER_BYTES];
    private int headerBytes = Long.BYTES;

    /** Creates a writer. Nothing reaches the sink before {@link #end}. */
    public CheckpointWriter(Sink sink) {
        this.sink = sink;
    }

    /** Adds a number to the header. */
    public void number(long value) {
        int at = reserve(Long.BYTES);
        Bytes.putLongLe(header, at, value);
    }

    /** Adds a short, length-prefixed byte string to the header. */
    public void bytes(byte[] bytes) {
        number(bytes.length);
        int at = reserve(bytes.length);
        System.arraycopy(bytes, 0, header, at, bytes.length);
    }

    /** Reserves space in {@link #header}, which may be reallocated, and returns its offset. */
    private int reserve(int bytes) {
        int at = headerBytes;
        headerBytes = Math.addExact(at, bytes);
        if (headerBytes > header.length) {
            header = Arrays.copyOf(header, Math.max(headerBytes, header.length + (header.length >> 1)));
        }
        return at;
    }

    // ---- blocks: the arrays must not change before end()

    void block(byte[] values) {
        number(values.length);
        blocks.add(() -> send(values, values.length));
    }

    void block(int[] values) {
        number(values.length);
        blocks.add(() -> {
            for (int at = 0; at < values.length; ) {
                int count = Math.min(values.length - at, BUFFER_BYTES / Integer.BYTES);
                buffer.asIntBuffer().put(values, at, count);
                send(buffer.array(), count * Integer.BYTES);
                at += count;
            }
        });
    }

    void block(long[] values) {
        number(values.length);
        blocks.add(() -> {
            for (int at = 0; at < values.length; ) {
                int count = Math.min(values.length - at, BUFFER_BYTES / Long.BYTES);
                buffer.asLongBuffer().put(values, at, count);
                send(buffer.array(), count * Long.BYTES);
                at += count;
            }
        });
    }

    /** Adds a block of the {@code length} numbers that {@code values} produces. */
    void block(int length, Consumer<LongConsumer> values) {
        number(length);
        blocks.add(() -> {
            values.accept(value -> {
                buffer.putLong(value);
                if (!buffer.hasRemaining()) {
                    sendBuffer();
                }
            });
            sendBuffer();
        });
    }

    private void sendBuffer() {
        send(buffer.array(), buffer.position());
        buffer.clear();
    }

    private void send(byte[] bytes, int length) {
        crc.update(bytes, 0, length);
        sink.write(bytes, 0, length);
    }

    private void endBlock() {
        sum.add(crc.getValue());
        crc.reset();
    }

    /** Writes the header, the blocks and the checksum. */
    public void end() {
        Bytes.putLongLe(header, 0, headerBytes);
        send(header, headerBytes);
        endBlock();
        for (Runnable block : blocks) {
            block.run();
            endBlock();
        }
        sink.write(sum.bytes(), 0, Long.BYTES);
    }
}
