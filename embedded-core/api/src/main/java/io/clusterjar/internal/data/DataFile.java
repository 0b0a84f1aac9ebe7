package io.clusterjar.internal.data;

import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.fixture.FixtureException;
import io.clusterjar.engine.fixture.FixtureFile;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.util.TextDecoder;
import io.clusterjar.internal.settings.UserFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A user's data file as it was at the start. A small file is kept in memory, so that a reset does not depend on it. A
 * large one is read again and must not change.
 */
final class DataFile implements FixtureFile {
    static final int MAX_KEPT_BYTES = ConfigSource.MAX_BYTES;

    private final UserFile file;
    private final byte @Nullable [] content;
    private final long lengthBytes;
    private final String stamp;
    private final List<DataFile> siblings = new ArrayList<>();

    /** Reads or measures the file. Throws {@link FixtureException} if that fails. */
    DataFile(UserFile file) {
        this.file = file;
        try {
            Path local = file.localPath();
            if (local != null && Files.exists(local) && !Files.isDirectory(local) && !Files.isRegularFile(local)) {
                throw new IOException("Not a regular file"); // a pipe or device could block for ever
            }
            stamp = stamp();
            long known = local == null || Files.isDirectory(local) ? 0 : Files.size(local);
            try (InputStream in = file.open()) {
                byte[] head = in.readNBytes(known > MAX_KEPT_BYTES ? 4 : MAX_KEPT_BYTES + 1);
                boolean large = known > MAX_KEPT_BYTES || head.length > MAX_KEPT_BYTES;
                if (large && TextDecoder.wideCharset(head) != null) {
                    throw new IOException(
                            "Text in UTF-16 or UTF-32 is limited to " + MAX_KEPT_BYTES + " bytes; convert it to UTF-8");
                }
                content = large ? null : TextDecoder.narrow(name(), head);
                lengthBytes = known > 0 ? known : head.length + in.transferTo(OutputStream.nullOutputStream());
            }
        } catch (IOException e) {
            throw unreadable(e);
        } catch (IllegalArgumentException e) {
            throw new FixtureException(String.valueOf(e.getMessage()), e);
        }
    }

    private String stamp() throws IOException {
        Path local = file.localPath();
        return local == null ? "" : Files.size(local) + " " + Files.getLastModifiedTime(local);
    }

    private FixtureException unreadable(IOException cause) {
        return new FixtureException(String.valueOf(file.unreadable(cause).getMessage()), cause);
    }

    /** Throws if this file or one of its siblings would have to be read again and has changed. */
    void checkUnchanged() {
        try {
            if (content == null && !stamp.equals(stamp())) {
                throw new FixtureException(name() + " has changed since the start. A file of more than "
                        + MAX_KEPT_BYTES + " bytes is read again for each reset");
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
        siblings.forEach(DataFile::checkUnchanged);
    }

    @Override
    public String name() {
        return file.toString();
    }

    @Override
    public FixtureFile sibling(String name) {
        DataFile sibling = new DataFile(file.sibling(name));
        siblings.add(sibling);
        return sibling;
    }

    @Override
    public ByteSource open() {
        try {
            return content != null ? ByteSource.of(content) : new StreamSource(file.open());
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Reads at most {@link #lengthBytes}, even if a server is still appending to the file. */
    private final class StreamSource implements ByteSource {
        private final InputStream in;
        private long remaining = lengthBytes;

        StreamSource(InputStream in) {
            this.in = in;
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            try {
                int count = remaining == 0 ? -1 : in.read(into, offset, (int) Math.min(length, remaining));
                remaining -= Math.max(0, count);
                return count;
            } catch (IOException e) {
                throw unreadable(e);
            }
        }

        @Override
        public void skip(long bytes) {
            try {
                in.skipNBytes(Math.min(bytes, remaining));
                remaining -= Math.min(bytes, remaining);
            } catch (IOException e) {
                throw unreadable(e);
            }
        }

        @Override
        public long lengthBytes() {
            return lengthBytes;
        }

        @Override
        public void close() {
            try {
                in.close();
            } catch (IOException e) {
                throw unreadable(e);
            }
        }
    }
}
