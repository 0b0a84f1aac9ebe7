package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.persistence.rdb.DumpPayload;
import io.clusterjar.engine.persistence.rdb.KeyspaceWriter;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.store.CommandSink;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.TypeOps;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Writes a data set as the commands that recreate it, for an AOF base without an RDB preamble. As in Redis, collections
 * are written 64 elements per command, which bounds the command size.
 */
final class AofCommandWriter implements KeyspaceWriter, CommandSink {
    private static final int ELEMENTS_PER_COMMAND = 64;
    private static final int CHUNK_BYTES = 64 * 1024;

    private final RdbSink sink;
    private final RespWriter out = new RespWriter();
    /** The element arguments of the unfinished variadic command. */
    private final List<byte[]> batch = new ArrayList<>();

    private String batchCommand = "";
    private byte[] key = Bytes.EMPTY;
    private long sentBytes;

    AofCommandWriter(RdbSink sink) {
        this.sink = sink;
    }

    void writeFunctions(Collection<byte[]> sources) {
        sources.forEach(source -> command("FUNCTION", "LOAD", source));
    }

    void writeTimestamp(long seconds) {
        out.raw("#TS:" + seconds + "\r\n");
    }

    @Override
    public void database(int index, long keys, long expires) {
        select(index);
    }

    @Override
    public void select(int index) {
        command("SELECT", Integer.toString(index));
    }

    @Override
    public void end() {
        flush();
    }

    @Override
    public long lengthBytes() {
        return sentBytes + out.length();
    }

    @Override
    public void entry(KeyEntry entry) {
        key = entry.key();
        Value value = entry.value();
        TypeOps.of(value).rewriteAof(value, key, this);
        flushBatch();
        if (entry.expireAtMs() != KeyEntry.NEVER) {
            command("PEXPIREAT", key, Long.toString(entry.expireAtMs()));
        }
    }

    @Override
    public boolean element(String command, byte[]... args) {
        if (!command.equals(batchCommand)) {
            flushBatch();
            batchCommand = command;
        }
        batch.addAll(List.of(args));
        if (batch.size() == ELEMENTS_PER_COMMAND * args.length) {
            flushBatch();
        }
        return true;
    }

    @Override
    public void restore(byte[] target, Value value) {
        // A module value is the same in all dialects, and every server version reads this one.
        command("RESTORE", target, 0, DumpPayload.encode(RdbDialect.REDIS_7_2, value));
    }

    private void flushBatch() {
        if (!batch.isEmpty()) {
            out.array(2L + batch.size());
            out.bulk(batchCommand);
            out.bulk(key);
            batch.forEach(out::bulk);
            batch.clear();
            flushIfFull();
        }
    }

    @Override
    public void command(Object... args) {
        flushBatch();
        out.array(args.length);
        for (Object arg : args) {
            if (arg instanceof byte[] bytes) {
                out.bulk(bytes);
            } else if (arg instanceof StringValue text) {
                string(text);
            } else {
                out.bulk(arg.toString());
            }
        }
        flushIfFull();
    }

    /** Writes a large string in chunks, because its stored form may be much smaller than its length. */
    private void string(StringValue text) {
        int length = text.lengthBytes();
        if (length < CHUNK_BYTES) {
            out.bulk(text.toBytes());
            return;
        }
        out.raw("$" + length + "\r\n");
        flush();
        text.forEachPart(0, length, (buffer, offset, count) -> {
            sink.write(buffer, offset, count);
            return true;
        });
        sentBytes += length;
        out.raw("\r\n");
    }

    private void flushIfFull() {
        if (out.length() >= CHUNK_BYTES) {
            flush();
        }
    }

    private void flush() {
        sink.write(out.buffer(), 0, out.length());
        sentBytes += out.length();
        out.truncate(0);
    }
}
