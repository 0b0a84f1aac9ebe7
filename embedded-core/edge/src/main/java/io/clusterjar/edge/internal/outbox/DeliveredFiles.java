package io.clusterjar.edge.internal.outbox;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.Volume;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The files of a {@link DeliveredLog}. A disk error is reported and not thrown, because it must not stop a delivery. Used
 * by one thread.
 *
 * <pre>
 * (LENGTH CHECKSUM TIME BATCH)...    big-endian: int, int, and the Unix time in milliseconds
 * </pre>
 *
 * <p>A file ends at its first wrong checksum. The CRC-32C also covers the name of the stream, so the events of one stream
 * are never sent to another.
 */
final class DeliveredFiles implements AutoCloseable {
    private static final int HEADER_BYTES = 2 * Integer.BYTES + Long.BYTES;

    record Entry(long unixMs, DeliveredBatch batch) {}

    private final Supplier<Disk> opener;
    private final byte[] stream;
    private final Consumer<String> warnings;
    private @Nullable Disk disk;
    private boolean failing;

    DeliveredFiles(Supplier<Disk> opener, String stream, Consumer<String> warnings) {
        this.opener = opener;
        this.stream = Bytes.utf8(stream);
        this.warnings = warnings;
    }

    /** Returns null after a disk error. */
    @Nullable
    List<String> list() {
        return attempt(Disk::list);
    }

    /** Returns the intact entries of a file, or null after a disk error. */
    @Nullable
    List<Entry> read(String name) {
        return attempt(files -> {
            byte[] content = files.read(name);
            return content == null ? List.of() : parse(ByteBuffer.wrap(content));
        });
    }

    private List<Entry> parse(ByteBuffer content) {
        List<Entry> entries = new ArrayList<>();
        while (content.remaining() >= HEADER_BYTES) {
            int length = content.getInt();
            int checksum = content.getInt();
            long unixMs = content.getLong();
            if (length <= 0 || length > content.remaining()) {
                break;
            }
            byte[] batch = new byte[length];
            content.get(batch);
            if (checksum != checksum(unixMs, batch)) {
                break;
            }
            entries.add(new Entry(unixMs, DeliveredBatch.decode(batch)));
        }
        return entries;
    }

    /** Appends entries and fsyncs them. Returns false after a disk error, which can leave a part of them. */
    boolean append(String name, List<Entry> entries) {
        byte[] content = encode(entries);
        boolean written = run(files -> {
            try (Disk.Appender file = files.append(name)) {
                file.write(content, 0, content.length);
                file.sync();
            }
        });
        failing = !written;
        return written;
    }

    void replace(String name, List<Entry> entries) {
        run(files -> files.replace(name, encode(entries)));
    }

    void delete(String name) {
        run(files -> files.delete(name));
    }

    Volume volume() {
        return disk == null ? Volume.UNKNOWN : disk.volume();
    }

    private byte[] encode(List<Entry> entries) {
        List<byte[]> batches =
                entries.stream().map(entry -> entry.batch().encode()).toList();
        ByteBuffer content = ByteBuffer.allocate(HEADER_BYTES * entries.size() + (int) Event.lengthBytes(batches));
        for (int i = 0; i < entries.size(); i++) {
            long unixMs = entries.get(i).unixMs();
            byte[] batch = batches.get(i);
            content.putInt(batch.length)
                    .putInt(checksum(unixMs, batch))
                    .putLong(unixMs)
                    .put(batch);
        }
        return content.array();
    }

    private int checksum(long unixMs, byte[] batch) {
        CRC32C checksum = new CRC32C();
        checksum.update(stream);
        checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(unixMs).array());
        checksum.update(batch);
        return (int) checksum.getValue();
    }

    private boolean run(Consumer<Disk> action) {
        return attempt(files -> {
                    action.accept(files);
                    return files;
                })
                != null;
    }

    private <T> @Nullable T attempt(Function<Disk, T> action) {
        try {
            disk = disk != null ? disk : opener.get();
            return action.apply(disk);
        } catch (UncheckedIOException e) {
            if (!failing) {
                warnings.accept("The outbox cannot keep delivered events, so a crash of the central server can lose"
                        + " them: " + Forwarder.describe(e));
            }
            failing = true;
            return null;
        }
    }

    @Override
    public void close() {
        if (disk != null) {
            disk.close();
        }
    }
}
