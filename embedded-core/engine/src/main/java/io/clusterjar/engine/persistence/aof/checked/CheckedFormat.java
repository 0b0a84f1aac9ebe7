package io.clusterjar.engine.persistence.aof.checked;

import io.clusterjar.engine.core.HeldReplies;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.aof.AofFiles;
import io.clusterjar.engine.persistence.aof.AofFormat;
import io.clusterjar.engine.persistence.aof.AofManifest;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.EarlierDiskException;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The format of an edge node. It groups the commands into {@linkplain AofBatch batches}. */
public final class CheckedFormat implements AofFormat {
    private static final int NO_BATCH = -1;
    private static final long RETRY_MS = 1000;
    private static final byte[] BLANK_HEADER = new byte[AofBatch.HEADER_BYTES];

    /** How a node keeps its data safe. */
    public enum Role {
        /** It is one of several copies, whose positions are compared. */
        COPY,
        /** It is the only copy, and its replies wait for their fsync. */
        CONFIRMING,
        UNCONFIRMED
    }

    private final NodeEnvironment env;
    private final Role role;
    private final @Nullable AofReserve reserve;
    private AofStamp.Source stamps = new AofStamp.Source() {};
    private AofStamp loadedStamp = AofStamp.NONE;

    /** The start of the batch whose header is still blank, or {@link #NO_BATCH}. */
    private int batchStart = NO_BATCH;

    /** The offset of the stamp after the last batch. */
    private long stampOffset;

    /** The end of the loaded AOF while it cannot be stored. */
    private @Nullable UnprovenTail unproven;

    private String storeFailure = "";
    private long retryAtMs;

    public CheckedFormat(NodeEnvironment env, Disk disk, Role role, boolean padded) {
        this.env = env;
        this.role = role;
        reserve = padded ? new AofReserve(env.timers(), disk) : null;
    }

    public void setStamps(AofStamp.Source source) {
        stamps = source;
    }

    /** Returns the stamp at the end of the AOF that was loaded. */
    public AofStamp loadedStamp() {
        return loadedStamp;
    }

    @Override
    public boolean hasChecksums() {
        return true;
    }

    @Override
    public boolean hasPosition() {
        return role == Role.COPY;
    }

    @Override
    public Verifier newVerifier(AofFiles files, List<AofManifest.Part> parts, long startOffset) {
        return new AofVerifier(env, files, parts, startOffset, this);
    }

    void onVerified(AofStamp stamp) {
        loadedStamp = stamp;
    }

    /** Stores the end of the loaded AOF. If that fails, a machine without peers still serves reads. */
    void store(UnprovenTail tail) {
        unproven = null;
        try {
            tail.store();
        } catch (UncheckedIOException e) {
            if (role == Role.COPY || EarlierDiskException.isExit(e)) {
                throw e;
            }
            unproven = tail;
            storeFailure = Disk.reason(e);
            retryAtMs = env.monotonicMs() + RETRY_MS;
        }
    }

    @Override
    public void beforeAppend() {
        if (unproven != null && unproven.isObsolete()) {
            unproven = null;
        } else if (unproven != null && env.monotonicMs() >= retryAtMs) {
            store(unproven);
        }
        if (unproven != null) {
            throw Disk.failure("storing the end of the AOF: " + storeFailure);
        }
    }

    @Override
    public void beforeFsyncRetry(AofFiles files, AofManifest.Part file, long fromBytes, long toBytes) {
        new UnprovenTail(files, file, fromBytes, toBytes).writeAgain();
    }

    @Override
    public byte[] firstBytes(boolean withStamp) {
        return withStamp ? AofBatch.of(stamps.stamp()) : AofBatch.of(Bytes.EMPTY, 0);
    }

    @Override
    public String stampLine() {
        return AofBatch.termLine(stamps.stamp());
    }

    @Override
    public void beforeCommand(RespWriter buffer) {
        beginBatch(buffer);
        stampOffset = stamps.onWrite();
    }

    /** A batch that begins with an annotation has the offset of the current stamp. */
    @Override
    public void beforeAnnotation(RespWriter buffer) {
        stampOffset = batchStart == NO_BATCH ? stamps.stamp().offset() : stampOffset;
        beginBatch(buffer);
    }

    private void beginBatch(RespWriter buffer) {
        if (batchStart == NO_BATCH) {
            int start = buffer.length();
            buffer.raw(BLANK_HEADER, 0, BLANK_HEADER.length);
            batchStart = start;
        }
    }

    @Override
    public void endBatch(RespWriter buffer, long unsyncedBytes) {
        if (batchStart != NO_BATCH) {
            AofBatch.writeHeader(buffer.buffer(), batchStart, buffer.length(), unsyncedBytes + batchStart, stampOffset);
            batchStart = NO_BATCH;
        }
    }

    @Override
    public byte[] batchOf(byte[] command) {
        return AofBatch.of(command, 0);
    }

    @Override
    public void reset() {
        loadedStamp = AofStamp.NONE;
        unproven = null;
    }

    @Override
    public boolean hasPadding() {
        return reserve != null;
    }

    @Override
    public @Nullable String reserve(Disk.Appender file, long lengthBytes) {
        try {
            beforeAppend();
        } catch (UncheckedIOException e) {
            if (EarlierDiskException.isExit(e)) {
                throw e;
            }
            return Disk.reason(e);
        }
        return reserve == null ? null : reserve.cover(file, lengthBytes);
    }

    /** The padding that remains must begin like an annotation. */
    @Override
    public String fillerAt(long endBytes) {
        return reserve != null && AofReserve.paddingAt(endBytes) != '#' ? "#\r\n" : "";
    }

    @Override
    public void onSynced(long lengthBytes) {
        if (reserve != null) {
            reserve.onSync(lengthBytes);
        }
    }

    @Override
    public void onPaddingRemoved() {
        if (reserve != null) {
            reserve.clear();
        }
    }

    @Override
    public boolean servesAlone() {
        return role == Role.CONFIRMING;
    }

    /** A restart drops the unconfirmed writes, for which the reads of their keys would wait. */
    @Override
    public void onFsyncFailed(Throwable failure) {
        if (servesAlone()) {
            throw EarlierDiskException.exit("Cannot fsync the AOF file: " + Disk.reason(failure));
        }
    }

    /** By then, the clients of the writes have been disconnected. */
    @Override
    public void onWriteFailed(Throwable failure, long failingMs) {
        if (servesAlone() && failingMs >= HeldReplies.MAX_WAIT_MS) {
            throw EarlierDiskException.exit("Cannot write the AOF file: " + Disk.reason(failure));
        }
    }
}
