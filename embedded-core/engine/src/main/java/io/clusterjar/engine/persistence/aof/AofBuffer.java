package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import java.nio.charset.StandardCharsets;

/**
 * The AOF write buffer. It encodes commands, adds {@code SELECT} when the database changes, and with
 * {@code aof-timestamp-enabled} adds at most one timestamp annotation per second. On an edge node, it groups
 * everything into {@linkplain AofBatch batches}.
 */
final class AofBuffer {
    private static final byte[] SELECT = "SELECT".getBytes(StandardCharsets.US_ASCII);
    private static final int NO_DATABASE = -1;
    private static final int NO_BATCH = -1;
    private static final byte[] BLANK_HEADER = new byte[AofBatch.HEADER_BYTES];

    private final Clock clock;
    private final ServerConfig config;
    private final RespWriter buffer = new RespWriter();
    private int database = NO_DATABASE;
    /** The database that was selected at the start of the buffer. */
    private int initialDatabase = NO_DATABASE;

    private long annotatedSeconds;

    private AofStamp.Source stamps = new AofStamp.Source() {};
    /** The start of the batch whose header is still blank, or {@link #NO_BATCH}. */
    private int batchStart = NO_BATCH;
    /** The offset of the stamp after the last batch. */
    private long stampOffset;

    AofBuffer(Clock clock, ServerConfig config) {
        this.clock = clock;
        this.config = config;
    }

    /** Returns the buffer. After {@link #endBatch}, the caller removes the bytes that it writes to disk. */
    RespWriter buffer() {
        return buffer;
    }

    /** Prepends a {@code SELECT}, because the buffered commands will go to a new file. */
    void prependSelect() {
        int length = buffer.length();
        if (length == 0 || initialDatabase == NO_DATABASE) {
            return;
        }
        byte[] select = RespWriter.request("SELECT", Integer.toString(initialDatabase));
        select = config.protectsData() ? AofBatch.of(select, 0) : select;
        buffer.raw(select, 0, select.length); // grows the buffer, or fails without changing it
        byte[] bytes = buffer.buffer();
        System.arraycopy(bytes, 0, bytes, select.length, length);
        System.arraycopy(select, 0, bytes, 0, select.length);
        initialDatabase = NO_DATABASE;
    }

    /** Makes the next command repeat the {@code SELECT} and timestamp, as at the start of a file. */
    void resetContext() {
        database = NO_DATABASE;
        annotatedSeconds = 0;
    }

    /** Appends a command for database {@code db}, or for any database if that is -1. */
    void append(int db, Args args) {
        if (buffer.length() == 0) {
            initialDatabase = database;
        }
        if (config.protectsData()) {
            beginBatch();
            stampOffset = stamps.onWrite();
        }
        if (config.flag(ConfigKey.AOF_TIMESTAMP_ENABLED)) {
            annotate(clock.nowMs() / 1000);
        }
        if (db != database && db != NO_DATABASE) {
            buffer.array(2);
            buffer.bulk(SELECT);
            buffer.bulkInteger(db);
            database = db;
        }
        buffer.array(args.count());
        for (int i = 0; i < args.count(); i++) {
            buffer.bulk(args.buffer(), args.offset(i), args.length(i));
        }
    }

    private void annotate(long seconds) {
        if (seconds > annotatedSeconds) {
            annotatedSeconds = seconds;
            buffer.raw("#TS:" + seconds + "\r\n");
        }
    }

    void setStamps(AofStamp.Source source) {
        stamps = source;
    }

    AofStamp stamp() {
        return stamps.stamp();
    }

    /** Appends annotation lines. A batch that they begin has the offset of the current stamp. */
    void appendAnnotation(String lines) {
        if (config.protectsData() && !lines.isEmpty()) {
            if (buffer.length() == 0) {
                initialDatabase = database;
            }
            stampOffset = batchStart == NO_BATCH ? stamp().offset() : stampOffset;
            beginBatch();
        }
        buffer.raw(lines);
    }

    private void beginBatch() {
        if (batchStart == NO_BATCH) {
            int start = buffer.length();
            buffer.raw(BLANK_HEADER, 0, BLANK_HEADER.length);
            batchStart = start;
        }
    }

    /** Completes the open batch, if there is one. The file has {@code unsyncedBytes} at its end that lack an fsync. */
    void endBatch(long unsyncedBytes) {
        if (batchStart != NO_BATCH) {
            AofBatch.writeHeader(buffer.buffer(), batchStart, buffer.length(), unsyncedBytes + batchStart, stampOffset);
            batchStart = NO_BATCH;
        }
    }
}
