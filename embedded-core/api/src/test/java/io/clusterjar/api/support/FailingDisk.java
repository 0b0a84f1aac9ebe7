package io.clusterjar.api.support;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A disk on which selected changes fail with an I/O error. A failed write stores half of its bytes. */
public final class FailingDisk implements Disk {
    private final Disk disk;
    private final List<String> failed = new ArrayList<>();
    private int passesLeft;
    private int failuresLeft;

    public FailingDisk(Disk disk) {
        this.disk = disk;
    }

    /** Lets {@code passes} changes succeed, and fails the next {@code failures}. */
    public void failAfter(int passes, int failures) {
        passesLeft = passes;
        failuresLeft = failures;
    }

    public void repair() {
        failuresLeft = 0;
    }

    /** Returns the changes that have failed, such as {@code rename dump.rdb}. */
    public List<String> failed() {
        return List.copyOf(failed);
    }

    private void attempt(String change) {
        if (passesLeft > 0) {
            passesLeft--;
        } else if (failuresLeft > 0) {
            failuresLeft--;
            failed.add(change);
            throw Disk.failure(change + ": Input/output error");
        }
    }

    @Override
    public @Nullable ByteSource open(String name) {
        return disk.open(name);
    }

    @Override
    public void replace(String name, byte[] content, boolean sync) {
        attempt("replace " + name);
        disk.replace(name, content, sync);
    }

    @Override
    public Appender create(String name) {
        attempt("create " + name);
        return failing(name, disk.create(name));
    }

    @Override
    public Appender append(String name) {
        attempt("append " + name);
        return failing(name, disk.append(name));
    }

    @Override
    public void rename(String from, String to) {
        attempt("rename " + to);
        disk.rename(from, to);
    }

    @Override
    public void delete(String name) {
        attempt("delete " + name);
        disk.delete(name);
    }

    @Override
    public List<String> list() {
        return disk.list();
    }

    @Override
    public String path() {
        return disk.path();
    }

    /** Returns false while errors are pending, because a node expects only a real disk's fsync to fail. */
    @Override
    public boolean isInMemory() {
        return failuresLeft == 0 && disk.isInMemory();
    }

    @Override
    public void losePower() {
        disk.losePower();
    }

    private Appender failing(String name, Appender file) {
        return new Appender() {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                int half = length / 2;
                file.write(bytes, offset, half);
                attempt("write " + name);
                file.write(bytes, offset + half, length - half);
            }

            @Override
            public void sync() {
                attempt("fsync " + name);
                file.sync();
            }

            @Override
            public long lengthBytes() {
                return file.lengthBytes();
            }

            @Override
            public void truncate(long lengthBytes) {
                attempt("truncate " + name);
                file.truncate(lengthBytes);
            }

            @Override
            public void close() {
                file.close();
            }
        };
    }
}
