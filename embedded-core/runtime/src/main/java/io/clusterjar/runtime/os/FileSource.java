package io.clusterjar.runtime.os;

import io.clusterjar.engine.port.disk.ByteSource;
import java.io.IOException;
import java.io.RandomAccessFile;

/** Reads a real file sequentially. */
final class FileSource implements ByteSource {
    private final String name;
    private final RandomAccessFile file;
    private final long lengthBytes;
    private long remaining;

    FileSource(String name, RandomAccessFile file) throws IOException {
        this.name = name;
        this.file = file;
        lengthBytes = file.length();
        remaining = lengthBytes;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        if (remaining == 0) {
            return length == 0 ? 0 : -1;
        }
        try {
            int count = file.read(into, offset, (int) Math.min(remaining, Math.min(length, FileDisk.MAX_IO_BYTES)));
            remaining -= Math.max(0, count);
            return count;
        } catch (IOException e) {
            throw FileDisk.failed("reading", name, e);
        }
    }

    @Override
    public void skip(long bytes) {
        long skipped = Math.min(bytes, remaining);
        try {
            file.seek(file.getFilePointer() + skipped);
            remaining -= skipped;
        } catch (IOException e) {
            throw FileDisk.failed("reading", name, e);
        }
    }

    @Override
    public long lengthBytes() {
        return lengthBytes;
    }

    @Override
    public void close() {
        FileDisk.close(file, name);
    }
}
