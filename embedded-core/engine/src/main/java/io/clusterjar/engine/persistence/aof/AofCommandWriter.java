package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.persistence.rdb.KeyspaceWriter;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.store.Listpack;
import io.clusterjar.engine.store.SetValue;
import io.clusterjar.engine.store.SortedSetValue;
import io.clusterjar.engine.store.StreamConsumer;
import io.clusterjar.engine.store.StreamCursor;
import io.clusterjar.engine.store.StreamDelivery;
import io.clusterjar.engine.store.StreamGroup;
import io.clusterjar.engine.store.StreamId;
import io.clusterjar.engine.store.StreamValue;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Writes a data set as the commands that recreate it, for an AOF base without an RDB preamble. As in Redis, collections
 * are written 64 elements per command, which bounds the command size.
 */
final class AofCommandWriter implements KeyspaceWriter {
    private static final int ELEMENTS_PER_COMMAND = 64;
    private static final int CHUNK_BYTES = 64 * 1024;

    private final RdbSink sink;
    private final RespWriter out = new RespWriter();
    private final List<byte[]> elements = new ArrayList<>();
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
        byte[] key = entry.key();
        Value value = entry.value();
        if (value instanceof StringValue text) {
            string(key, text);
        } else if (value instanceof ListValue list) {
            list.forEachWhile(element -> add("RPUSH", key, 1, element));
            flushBatch("RPUSH", key);
        } else if (value instanceof SetValue set) {
            set.forEachWhile(member -> add("SADD", key, 1, member));
            flushBatch("SADD", key);
        } else if (value instanceof HashValue hash) {
            hash.forEachWhile((field, text) -> add("HMSET", key, 2, field, text));
            flushBatch("HMSET", key);
        } else if (value instanceof SortedSetValue sorted) {
            sorted.forRange(
                    0,
                    sorted.size(),
                    false,
                    (member, score) -> add("ZADD", key, 2, Bytes.latin1(Numbers.formatDouble(score)), member));
            flushBatch("ZADD", key);
        } else {
            stream(key, (StreamValue) value);
        }
        if (entry.expireAtMs() != KeyEntry.NEVER) {
            command("PEXPIREAT", key, Long.toString(entry.expireAtMs()));
        }
    }

    /** Writes a large string in chunks, because its stored form may be much smaller than its length. */
    private void string(byte[] key, StringValue text) {
        int length = text.lengthBytes();
        if (length < CHUNK_BYTES) {
            command("SET", key, text.toBytes());
            return;
        }
        out.array(3);
        out.bulk("SET");
        out.bulk(key);
        out.raw("$" + length + "\r\n");
        flush();
        text.forEachPart(0, length, (buffer, offset, count) -> {
            sink.write(buffer, offset, count);
            return true;
        });
        sentBytes += length;
        out.raw("\r\n");
    }

    private boolean add(String name, byte[] key, int argsPerElement, byte[]... element) {
        elements.addAll(List.of(element));
        if (elements.size() == ELEMENTS_PER_COMMAND * argsPerElement) {
            flushBatch(name, key);
        }
        return true;
    }

    private void flushBatch(String name, byte[] key) {
        if (!elements.isEmpty()) {
            out.array(2L + elements.size());
            out.bulk(name);
            out.bulk(key);
            elements.forEach(out::bulk);
            elements.clear();
            flushIfFull();
        }
    }

    private void stream(byte[] key, StreamValue stream) {
        StreamCursor entries = stream.cursor(StreamId.MIN, StreamId.MAX, false);
        while (entries.next()) {
            out.array(3L + 2L * entries.fieldCount());
            out.bulk("XADD");
            out.bulk(key);
            out.bulk(entries.id().text());
            while (entries.nextField()) {
                Listpack pack = entries.pack();
                out.bulk(pack.get(entries.field()));
                out.bulk(pack.get(entries.value()));
            }
            flushIfFull();
        }
        if (stream.length() == 0) { // create the empty stream by adding an entry with MAXLEN 0
            command("XADD", key, "MAXLEN", "0", "0-1", "x", "y");
        }
        command(
                "XSETID",
                key,
                stream.lastId().text(),
                "ENTRIESADDED",
                Long.toString(stream.entriesAdded()),
                "MAXDELETEDID",
                stream.maxDeletedId().text());
        for (Map.Entry<byte[], StreamGroup> entry : stream.groups().entrySet()) {
            group(key, entry.getKey(), entry.getValue());
        }
    }

    private void group(byte[] key, byte[] name, StreamGroup group) {
        String read = Long.toString(group.entriesRead());
        command("XGROUP", "CREATE", key, name, group.lastId().text(), "ENTRIESREAD", read);
        for (StreamConsumer consumer : group.consumers()) {
            if (consumer.pending().isEmpty()) {
                command("XGROUP", "CREATECONSUMER", key, name, consumer.name());
            }
            for (Map.Entry<StreamId, StreamDelivery> pending :
                    consumer.pending().entrySet()) {
                command(
                        "XCLAIM",
                        key,
                        name,
                        consumer.name(),
                        "0",
                        pending.getKey().text(),
                        "TIME",
                        Long.toString(pending.getValue().deliveredAtMs()),
                        "RETRYCOUNT",
                        Long.toString(pending.getValue().count()),
                        "JUSTID",
                        "FORCE");
            }
        }
    }

    /** Writes a command whose arguments are strings or byte arrays. */
    private void command(Object... args) {
        out.array(args.length);
        for (Object arg : args) {
            if (arg instanceof byte[] bytes) {
                out.bulk(bytes);
            } else {
                out.bulk((String) arg);
            }
        }
        flushIfFull();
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
