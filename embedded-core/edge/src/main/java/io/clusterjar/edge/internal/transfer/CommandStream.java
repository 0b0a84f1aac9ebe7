package io.clusterjar.edge.internal.transfer;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.backup.TransferRequest;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.internal.client.Reply;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Sends commands to one master in chunks, so a value can be larger than a request. Used by one thread. */
final class CommandStream {
    /** Fits into the buffers of a socket, because sending to a frozen node has no timeout. */
    private static final int CHUNK_BYTES = 1 << 16;

    /** Limits how far the disk and the replicas can fall behind. */
    private static final int CHUNKS_PER_CONFIRMATION = 128;

    private static final long CONFIRM_TIMEOUT_MS = 10_000;

    private final Requests requests;
    private final Address node;
    private final TransferRequest request;
    private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
    private int unconfirmedChunks;

    /** Creates a stream that sends {@code request}, which is {@code WRITE} or {@code FORCE}. */
    CommandStream(Requests requests, Address node, TransferRequest request) {
        this.requests = requests;
        this.node = node;
        this.request = request;
    }

    void add(int database, byte[]... command) {
        addNumber(database);
        addNumber(command.length);
        for (byte[] argument : command) {
            addNumber(argument.length);
            addBytes(argument);
        }
    }

    private void addNumber(int number) {
        addBytes(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    private void addBytes(byte[] bytes) {
        for (int at = 0; at < bytes.length; ) {
            int length = Math.min(chunk.remaining(), bytes.length - at);
            chunk.put(bytes, at, length);
            at += length;
            if (!chunk.hasRemaining()) {
                flush();
                if (++unconfirmedChunks == CHUNKS_PER_CONFIRMATION) {
                    confirm();
                }
            }
        }
    }

    private void flush() {
        if (chunk.position() > 0) {
            requests.send(node, request.command(Arrays.copyOf(chunk.array(), chunk.position())));
            chunk.clear();
        }
        requests.keepAlive();
    }

    /** Sends the rest, and waits until a majority of the shard's copies has fsynced all writes. */
    void confirm() {
        flush();
        unconfirmedChunks = 0;
        Reply reply = requests.call(node, Requests.REPLY_TIMEOUT, SiteRequest.CONFIRM.command(CONFIRM_TIMEOUT_MS));
        if (reply.isError()) {
            throw TransferException.temporary(
                    Requests.describe(node, "it cannot confirm writes: " + reply.readableText()));
        }
        requests.send(node, TransferRequest.POLL); // fails if a failover has undone earlier writes
    }
}
