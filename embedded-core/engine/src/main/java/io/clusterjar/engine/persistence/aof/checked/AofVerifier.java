package io.clusterjar.engine.persistence.aof.checked;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.aof.AofFiles;
import io.clusterjar.engine.persistence.aof.AofFormat;
import io.clusterjar.engine.persistence.aof.AofManifest;
import io.clusterjar.engine.persistence.aof.CorruptAofException;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the incremental files of an edge node before they are loaded, and cuts a torn tail off the last one. The tail
 * is kept in {@link #TAIL_FILE}. In a file without checksums, only zero bytes count as torn.
 */
final class AofVerifier implements AofFormat.Verifier {
    /** The most recent tail that was cut off, in the node's directory. */
    static final String TAIL_FILE = "torn-tail";

    private static final int BUFFER_BYTES = 64 * 1024;

    private final NodeEnvironment env;
    private final AofFiles files;
    private final Deque<AofManifest.Part> remaining;
    private final CheckedFormat format;
    private long startOffset;
    private @Nullable AofFileCheck current;
    private AofStamp stamp = AofStamp.NONE;
    private long cutBytes;

    /** Checks {@code parts}, all of which exist. The first is checked from {@code startOffset}. */
    AofVerifier(
            NodeEnvironment env, AofFiles files, List<AofManifest.Part> parts, long startOffset, CheckedFormat format) {
        this.format = format;
        this.env = env;
        this.files = files;
        this.startOffset = startOffset;
        remaining = new ArrayDeque<>(parts);
        remaining.remove(files.manifest().base());
    }

    @Override
    public boolean verify(long bytes) {
        for (AofManifest.Part part = remaining.peek(); part != null; part = remaining.peek()) {
            if (!part.checksums()) {
                acceptUnchecked(part);
            } else if (!check(part, bytes)) {
                return false;
            }
            startOffset = 0;
            remaining.remove();
        }
        format.onVerified(stamp);
        return true;
    }

    private boolean check(AofManifest.Part part, long bytes) {
        AofFileCheck check = current != null ? current : new AofFileCheck(files.open(part), startOffset, stamp);
        current = check;
        if (!check.check(bytes)) {
            return false;
        }
        boolean complete = check.validBytes() == check.lengthBytes() || check.isPadded();
        close();
        if (check.hasForeignTail() && !check.isDamaged()) {
            files.dropChecksums(part);
            acceptUnchecked(part);
            return true;
        } else if (check.isDamaged() || (!complete && remaining.size() > 1)) {
            throw check.damage(files.path(part));
        }
        stamp = check.stamp();
        if (check.isPadded()) {
            truncate(part, check.validBytes());
        } else {
            cut(part, check.validBytes());
        }
        if (remaining.size() == 1) {
            format.store(new UnprovenTail(files, part, check.provenBytes(), check.validBytes()));
        }
        return true;
    }

    private void acceptUnchecked(AofManifest.Part part) {
        stamp = AofStamp.NONE;
        if (remaining.size() == 1) {
            cut(part, lengthWithoutZeros(part));
        }
    }

    private long lengthWithoutZeros(AofManifest.Part part) {
        byte[] buffer = new byte[BUFFER_BYTES];
        long length = startOffset;
        try (ByteSource source = files.open(part)) {
            source.skip(startOffset);
            long base = startOffset;
            for (int count; (count = source.read(buffer, 0, buffer.length)) > 0; base += count) {
                int used = count;
                while (used > 0 && buffer[used - 1] == 0) {
                    used--;
                }
                length = used > 0 ? base + used : length;
            }
        }
        return length;
    }

    private void cut(AofManifest.Part part, long validBytes) {
        long tailBytes = files.lengthBytes(part) - validBytes;
        if (tailBytes == 0) {
            return;
        }
        String tail = "The last " + tailBytes + " bytes of " + files.path(part) + " are incomplete or invalid";
        if (!env.config().flag(ConfigKey.AOF_LOAD_TRUNCATED)) {
            throw CorruptAofException.refusal(tail + ". Set aof-load-truncated to yes to cut them off");
        }
        String kept = keep(part, validBytes);
        truncate(part, validBytes);
        env.log().warning(tail + ", as after a power loss, and were cut off. " + kept);
    }

    private void truncate(AofManifest.Part part, long validBytes) {
        cutBytes += files.lengthBytes(part) - validBytes;
        try (Disk.Appender file = files.disk().append(files.fileOf(part))) {
            file.truncate(validBytes);
            file.sync();
        }
    }

    /** Copies the tail and describes the result. A full disk must not prevent the start. */
    private String keep(AofManifest.Part part, long validBytes) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (ByteSource source = files.open(part);
                Disk.Appender copy = files.disk().create(TAIL_FILE)) {
            source.skip(validBytes);
            for (int count; (count = source.read(buffer, 0, buffer.length)) > 0; ) {
                copy.write(buffer, 0, count);
            }
            copy.sync();
            return "They are in " + files.disk().path() + "/" + TAIL_FILE;
        } catch (UncheckedIOException e) {
            return "They could not be kept: " + Disk.reason(e);
        }
    }

    @Override
    public long cutBytes() {
        return cutBytes;
    }

    @Override
    public void close() {
        if (current != null) {
            current.close();
            current = null;
        }
    }
}
