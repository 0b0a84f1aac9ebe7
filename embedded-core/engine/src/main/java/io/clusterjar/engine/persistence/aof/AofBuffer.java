package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import java.nio.charset.StandardCharsets;

/**
 * The AOF write buffer. It encodes commands, adds {@code SELECT} when the database changes, and with
 * {@code aof-timestamp-enabled} adds at most one timestamp annotation per second.
 */
final class AofBuffer {
    private static final byte[] SELECT = "SELECT".getBytes(StandardCharsets.US_ASCII);
    private static final int NO_DATABASE = -1;

    private final Clock clock;
    private final ServerConfig config;
    private final AofFormat format;
    private final RespWriter buffer = new RespWriter();
    private int database = NO_DATABASE;
    /** The database that was selected at the start of the buffer. */
    private int initialDatabase = NO_DATABASE;

    private long annotatedSeconds;

    AofBuffer(Clock clock, ServerConfig config, AofFormat format) {
        this.format = format;
        this.clock = clock;
        this.config = config;
    }

    /** Returns the buffer. After {@link AofFormat#endBatch}, the caller removes the bytes that it writes to disk. */
    RespWriter buffer() {
        return buffer;
    }

    /** Prepends a {@code SELECT}, because the buffered commands will go to a new file. */
    void prependSelect() {
        int length = buffer.length();
        if (length == 0 || initialDatabase == NO_DATABASE) {
            return;
        }
        byte[] select = format.batchOf(RespWriter.request("SELECT", Integer.toString(initialDatabase)));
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
        format.beforeCommand(buffer);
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

    void appendAnnotation(String lines) {
        if (!lines.isEmpty()) {
            if (buffer.length() == 0) {
                initialDatabase = database;
            }
            format.beforeAnnotation(buffer);
            buffer.raw(lines);
        }
    }
}
