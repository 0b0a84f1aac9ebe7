package io.clusterjar.internal.process;

import io.clusterjar.engine.fixture.FixtureException;
import io.clusterjar.engine.persistence.rdb.FunctionsPayload;
import io.clusterjar.engine.persistence.rdb.PayloadRdbWriter;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.LibraryHeader;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.QuotedText;
import io.clusterjar.internal.client.Redirect;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.launch.ManagedNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes the keys of server processes as one RDB, with {@code SCAN} and {@code DUMP}. It runs at a safepoint, where the
 * relays pass on no requests.
 */
public final class ProcessExport {
    private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d+):");
    private static final String KEYS_PER_PAGE = "1000";
    private static final byte[] ASKING = RespWriter.request("ASKING");

    private final int @Nullable [] owners;
    private final PayloadRdbWriter writer;
    /** The written keys with their databases. The value identifies the master and the payload. */
    private final Map<String, Copy> written = new HashMap<>();

    private record Copy(int master, int payloadHash) {}

    private ProcessExport(int @Nullable [] owners, PayloadRdbWriter writer) {
        this.owners = owners;
        this.writer = writer;
    }

    /**
     * Writes the RDB.
     *
     * @param owners the index of each slot's master, or null for independent masters
     */
    public static void write(List<ManagedNode> masters, int @Nullable [] owners, RdbSink sink) {
        List<SocketConnection> connections = new ArrayList<>();
        try {
            for (ManagedNode master : masters) {
                if (master.state() == ManagedNode.State.PAUSED) {
                    throw new FixtureException(master.name() + " is paused");
                }
                connections.add(((ProcessNode) master.instance()).connectDirectly());
            }
            ProcessExport export = new ProcessExport(owners, writeFunctions(connections, sink));
            for (int i = 0; i < masters.size(); i++) {
                export.writeKeys(connections.get(i), i, true);
            }
            for (int i = 0; i < masters.size() && owners != null; i++) {
                if (masters.get(i).hasOpenSlots()) {
                    export.writeKeys(connections.get(i), i, false);
                }
            }
            export.writer.end();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        } finally {
            connections.forEach(SocketConnection::close);
        }
    }

    private static PayloadRdbWriter writeFunctions(List<SocketConnection> connections, RdbSink sink)
            throws IOException {
        List<byte[]> payloads = new ArrayList<>();
        for (SocketConnection connection : connections) {
            payloads.add(bytes(connection.call("FUNCTION", "DUMP")));
        }
        PayloadRdbWriter writer = new PayloadRdbWriter(sink, payloads.getFirst());
        Set<String> names = new HashSet<>();
        for (int i = 0; i < payloads.size(); i++) {
            boolean isWritten = i == 0;
            FunctionsPayload.decode(payloads.get(i), _ -> {}, source -> {
                if (names.add(LibraryHeader.of(source).name()) && !isWritten) {
                    writer.function(source);
                }
            });
        }
        return writer;
    }

    /** Writes the keys of the slots that the master owns, or those of other slots. */
    private void writeKeys(SocketConnection connection, int master, boolean owned) throws IOException {
        Matcher databases =
                DATABASE.matcher(connection.require("INFO", "keyspace").text());
        while (databases.find()) {
            connection.require("SELECT", databases.group(1));
            String cursor = "0";
            do {
                Reply page = check(connection.call("SCAN", cursor, "COUNT", KEYS_PER_PAGE));
                cursor = page.at(0).text();
                List<byte[]> keys = new ArrayList<>();
                for (Reply element : page.at(1).elements()) {
                    byte[] key = bytes(element);
                    if (owners == null || (owners[Slots.slotOf(key)] == master) == owned) {
                        keys.add(key);
                    }
                }
                writePage(connection, master, Integer.parseInt(databases.group(1)), keys);
            } while (!cursor.equals("0"));
        }
    }

    private void writePage(SocketConnection connection, int master, int database, List<byte[]> keys)
            throws IOException {
        List<byte[]> requests = new ArrayList<>();
        for (byte[] key : keys) {
            for (String command : List.of("DUMP", "PEXPIRETIME")) {
                if (owners != null) {
                    requests.add(ASKING);
                }
                requests.add(RespWriter.request(new byte[][] {Bytes.latin1(command), key}));
            }
        }
        List<Reply> replies = connection.pipeline(requests);
        int step = owners == null ? 1 : 2;
        for (int i = 0; i < keys.size(); i++) {
            Reply dump = replies.get((2 * i + 1) * step - 1);
            Reply expiry = replies.get((2 * i + 2) * step - 1);
            if (!isGone(dump) && !isGone(expiry)) {
                writeKey(
                        master,
                        database,
                        keys.get(i),
                        bytes(dump),
                        Long.parseLong(check(expiry).text()));
            }
        }
    }

    /** Returns true if the key has expired or belongs to another node. */
    private static boolean isGone(Reply reply) {
        return switch (reply.type()) {
            case NIL -> true;
            case INTEGER -> reply.text().equals("-2");
            case ERROR -> Redirect.parse(reply.text()) != null;
            default -> false;
        };
    }

    private void writeKey(int master, int database, byte[] key, byte[] payload, long expireAtMs) {
        Copy copy = new Copy(master, Arrays.hashCode(payload));
        Copy first = written.putIfAbsent(database + " " + Bytes.text(key), copy);
        if (first == null) {
            writer.entry(database, key, payload, expireAtMs);
        } else if (owners == null && first.master() != master && first.payloadHash() != copy.payloadHash()) {
            throw new FixtureException(
                    "two masters have different values for the key " + QuotedText.of(key) + " in database " + database);
        }
    }

    private static Reply check(Reply reply) {
        if (reply.isError()) {
            throw new FixtureException("a server replied " + reply.readableText());
        }
        return reply;
    }

    private static byte[] bytes(Reply reply) {
        return ((RespValue.Bulk) check(reply).value()).bytes();
    }
}
