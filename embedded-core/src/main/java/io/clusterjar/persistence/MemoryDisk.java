package io.clusterjar.persistence;

import io.clusterjar.base.Memory;
import java.util.ArrayList;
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
    private final Map<String, @Nullable Content> before = new TreeMap<>();

    /** Creates an empty directory without a memory limit. */
    public MemoryDisk(String path) {
        this(path, Memory.PLENTY);
    }

    /** Creates an empty directory whose capacity is limited by {@code memory}. */
    public MemoryDisk(String path, Memory memory) {
        this.path = path;
        this.memory = memory;
    }

    @Override
    public @Nullable Source open(String name) {
        Content file = files.get(name);
        return file == null ? null : file.bytes.open();
    }

    @Override
    public void replace(String name, byte[] content, boolean sync) {
        Content file = new Content(Chunks.of(content, memory));
        if (sync) {
            file.sync();
            before.remove(name);
        } else if (!before.containsKey(name)) {
            before.put(name, files.get(name));
        }
        files.put(name, file);
    }

    @Override
    public Appender create(String name) {
        Content file = new Content(new Chunks(memory));
        before.remove(name);
        files.put(name, file);
        return file;
    }

    @Override
    public Appender append(String name) {
        return files.computeIfAbsent(name, any -> new Content(new Chunks(memory)));
    }

    @Override
    public void rename(String from, String to) {
        Content file = files.remove(from);
        if (file == null) {
            throw Disk.failure("renaming " + from + ": No such file or directory");
        }
        before.remove(from);
        before.remove(to);
        files.put(to, file);
    }

    @Override
    public void delete(String name) {
        before.remove(name);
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
        before.forEach((name, content) -> {
            if (content == null) {
                files.remove(name);
            } else {
                files.put(name, content);
            }
        });
        before.clear();
        files.values().forEach(file -> file.truncate(file.syncedBytes));
    }

    private static final class Content implements Appender {
        private final Chunks bytes;
        private long syncedBytes;

        Content(Chunks bytes) {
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
        public long lengthBytes() {
            return bytes.lengthBytes();
        }

        @Override
        public void truncate(long lengthBytes) {
            bytes.truncate(lengthBytes);
            syncedBytes = Math.min(syncedBytes, lengthBytes);
        }

        @Override
        public void close() {
            // no resources to release
        }
    }
}
