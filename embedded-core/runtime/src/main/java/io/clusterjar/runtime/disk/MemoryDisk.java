package io.clusterjar.runtime.disk;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.util.ChunkedBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory directory. It outlives its node, so a restarted node finds its files.
 *
 * <p>Only {@link #losePower} discards unsynced writes, because the writes of a killed process stay in the page cache.
 * The disk is full when the heap is. Not thread-safe.
 */
public final class MemoryDisk implements Disk {
    private final String path;
    private final Memory memory;
    private final Map<String, Content> files = new TreeMap<>();
    /** The durable content of files that were replaced without fsync; null if the file did not exist. */
    private final Map<String, @Nullable Content> durable = new TreeMap<>();

    /** Creates an empty directory without a memory limit. */
    public MemoryDisk(String path) {
        this(path, Memory.UNLIMITED);
    }

    /** Creates an empty directory whose capacity is limited by {@code memory}. */
    public MemoryDisk(String path, Memory memory) {
        this.path = path;
        this.memory = memory;
    }

    @Override
    public @Nullable ByteSource open(String name) {
        Content file = files.get(name);
        return file == null ? null : file.bytes.open();
    }

    @Override
    public void replace(String name, byte[] content, boolean sync) {
        Content file = new Content(ChunkedBuffer.of(content, memory));
        if (sync) {
            file.sync();
            durable.remove(name);
        } else if (!durable.containsKey(name)) {
            durable.put(name, files.get(name));
        }
        files.put(name, file);
    }

    @Override
    public Appender create(String name) {
        Content file = new Content(new ChunkedBuffer(memory));
        durable.remove(name);
        files.put(name, file);
        return file;
    }

    @Override
    public Appender append(String name) {
        return files.computeIfAbsent(name, _ -> new Content(new ChunkedBuffer(memory)));
    }

    @Override
    public void writeAgain(String name, long fromBytes) {
        Content file = files.get(name);
        if (file != null && file.lostTo > file.lostFrom && fromBytes <= file.lostFrom) {
            file.syncedBytes = Math.min(file.syncedBytes, file.lostFrom);
            file.lostTo = 0;
        }
    }

    @Override
    public void rename(String from, String to) {
        Content file = files.remove(from);
        if (file == null) {
            throw Disk.failure("renaming " + from + ": No such file or directory");
        }
        durable.remove(from);
        durable.remove(to);
        files.put(to, file);
    }

    @Override
    public void delete(String name) {
        durable.remove(name);
        files.remove(name);
    }

    @Override
    public List<String> list() {
        return new ArrayList<>(files.keySet());
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public boolean isInMemory() {
        return true;
    }

    @Override
    public void losePower() {
        durable.forEach((name, content) -> {
            if (content == null) {
                files.remove(name);
            } else {
                files.put(name, content);
            }
        });
        durable.clear();
        files.values().forEach(Content::losePower);
    }

    private static final class Content implements Appender {
        private final ChunkedBuffer bytes;
        private long syncedBytes;

        /** The range that a failed fsync has left only in the page cache. */
        private long lostFrom;

        private long lostTo;

        Content(ChunkedBuffer bytes) {
            this.bytes = bytes;
        }

        @Override
        public void write(byte[] source, int offset, int count) {
            bytes.write(source, offset, count);
        }

        @Override
        public void sync() {
            syncedBytes = bytes.lengthBytes();
        }

        @Override
        public void loseUnsynced() {
            lostFrom = lostTo > lostFrom ? lostFrom : syncedBytes;
            lostTo = bytes.lengthBytes();
        }

        void losePower() {
            truncate(syncedBytes);
            if (lostTo > lostFrom) {
                byte[] content = new byte[Math.toIntExact(syncedBytes)];
                try (ByteSource source = bytes.open()) {
                    for (int at = 0; at < content.length; ) {
                        at += source.read(content, at, content.length - at);
                    }
                }
                Arrays.fill(content, (int) lostFrom, (int) lostTo, (byte) 0);
                bytes.truncate(0);
                bytes.write(content, 0, content.length);
                lostTo = 0;
            }
        }

        @Override
        public long lengthBytes() {
            return bytes.lengthBytes();
        }

        @Override
        public void truncate(long lengthBytes) {
            bytes.truncate(lengthBytes);
            syncedBytes = Math.min(syncedBytes, lengthBytes);
            lostTo = Math.min(lostTo, lengthBytes);
        }

        @Override
        public void close() {
            // no resources to release
        }
    }
}
