package io.clusterjar.edge.internal.transfer;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.site.backup.TransferRequest;
import java.nio.ByteBuffer;

/** Downloads the snapshot of one master, a chunk at a time. Used by one thread. */
final class SnapshotStream implements ByteSource {
    /** The longest wait for a node to write its snapshot. */
    private static final long WRITE_LIMIT_MS = 3_600_000;

    private static final long POLL_MS = 20;

    private final Requests requests;
    private final Address node;
    private final long lengthBytes;
    private ByteBuffer chunk = ByteBuffer.allocate(0);

    /** Waits until the node has written its snapshot. */
    SnapshotStream(Requests requests, Address node) {
        this.requests = requests;
        this.node = node;
        long length = poll();
        for (long waitedMs = 0; length < 0; waitedMs += POLL_MS) {
            if (waitedMs > WRITE_LIMIT_MS) {
                throw TransferException.permanent(Requests.describe(node, "the snapshot has taken over an hour"));
            }
            requests.sleep(POLL_MS);
            length = poll();
        }
        lengthBytes = length;
    }

    private long poll() {
        requests.keepAlive();
        return requests.send(node, TransferRequest.POLL).value() instanceof RespValue.Int length ? length.value() : 0;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        if (!chunk.hasRemaining()) {
            requests.keepAlive();
            if (!(requests.send(node, TransferRequest.READ).value() instanceof RespValue.Bulk next)
                    || next.bytes().length == 0) {
                return -1;
            }
            chunk = ByteBuffer.wrap(next.bytes());
        }
        int count = Math.min(length, chunk.remaining());
        chunk.get(into, offset, count);
        return count;
    }

    @Override
    public long lengthBytes() {
        return lengthBytes;
    }

    @Override
    public void close() {
        // The node releases the snapshot at the end of the session.
    }
}
