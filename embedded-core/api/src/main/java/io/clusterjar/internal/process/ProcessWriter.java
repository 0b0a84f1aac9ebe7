package io.clusterjar.internal.process;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.launch.ManagedNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;

/** Pipelines commands to a server process, each in its database. Throws {@link UncheckedIOException} if one fails. */
public final class ProcessWriter implements ObjIntConsumer<Args>, AutoCloseable {
    private static final int BATCH_BYTES = 64 * 1024;
    /** A payload ends with its version and checksum. */
    private static final int VERSION_FROM_END_BYTES = 10;

    private final ManagedNode node;
    private final SocketConnection connection;
    private final List<byte[]> batch = new ArrayList<>();
    private long batchBytes;
    private int selected;

    public ProcessWriter(ManagedNode node) {
        this.node = node;
        connection = ((ProcessNode) node.instance()).connectDirectly();
    }

    /** Returns the newest payload format that the server reads, which need not be that of the default version. */
    public RdbDialect dialect() {
        try {
            byte[] payload =
                    Bytes.latin1(check(connection.call("FUNCTION", "DUMP")).text());
            return RdbDialect.ofVersion(Bytes.shortLe(payload, payload.length - VERSION_FROM_END_BYTES));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void accept(Args args, int database) {
        if (database != selected) {
            selected = database;
            batch.add(RespWriter.request("SELECT", Integer.toString(database)));
        }
        byte[] request = RespWriter.request(args.toArray());
        batch.add(request);
        batchBytes += request.length;
        if (batchBytes >= BATCH_BYTES) {
            send();
        }
    }

    /** Sends the remaining commands. With {@code save}, the server then writes its RDB file. */
    public void flush(boolean save) {
        send();
        if (save) {
            try {
                connection.require("SAVE");
            } catch (IOException e) {
                throw failure(e);
            }
        }
    }

    private void send() {
        try {
            for (Reply reply : connection.pipeline(batch)) {
                check(reply);
            }
        } catch (IOException e) {
            throw failure(e);
        }
        batch.clear();
        batchBytes = 0;
    }

    private static Reply check(Reply reply) throws IOException {
        if (reply.isError()) {
            throw new IOException(reply.readableText());
        }
        return reply;
    }

    private UncheckedIOException failure(IOException cause) {
        return new UncheckedIOException(node.name() + ": " + cause.getMessage(), cause);
    }

    @Override
    public void close() {
        connection.close();
    }
}
