package io.clusterjar.engine.cluster;

import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.InProcessCalls;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.persistence.rdb.DumpWriter;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One {@code MIGRATE} in progress: builds the requests to the target and interprets its replies. A key is deleted
 * locally only after the target has acknowledged it.
 */
final class Migration {
    /** The parsed arguments of {@code MIGRATE}. */
    record Options(
            String host,
            String port,
            long database,
            long timeoutMs,
            boolean copy,
            boolean replace,
            byte @Nullable [] user,
            byte @Nullable [] password,
            List<byte[]> keys,
            boolean administrative) {
        Options withKeys(List<byte[]> present) {
            return new Options(host, port, database, timeoutMs, copy, replace, user, password, present, administrative);
        }

        /** Returns the key of the cached connection. Applications never share one with the deployment. */
        String target() {
            return (administrative ? "admin " : "client ") + host + ":" + port;
        }
    }

    private static final byte[] DEL = Bytes.latin1("DEL");
    private static final byte[] REPLACE = Bytes.latin1("REPLACE");
    private static final byte[] RESTORE = Bytes.latin1("RESTORE");
    private static final byte[] RESTORE_ASKING = Bytes.latin1("RESTORE-ASKING");

    /** The length at which Redis truncates a reply line. */
    private static final int MAX_ERROR_LENGTH = 1022;

    /** The maximum array size, less a margin for the other arguments of a {@code RESTORE}. */
    private static final int MAX_REQUEST_BYTES = Disk.MAX_ARRAY_BYTES - 1024;

    final Options options;
    final Connection client;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final BlockedClients blockedClients;
    private final InProcessCalls inProcessCalls;
    private final int source;
    private final List<byte[]> sent = new ArrayList<>();
    private final List<byte[]> moved = new ArrayList<>();
    private int preambleReplies;
    private int replies;
    /** True if {@code AUTH} or {@code SELECT} failed. Replies to {@code RESTORE} then do not count. */
    private boolean preambleFailed;

    private @Nullable String error;
    /** True until the one permitted retry on a new connection has been used. */
    boolean canRetry = true;

    Migration(
            Options options,
            Connection client,
            Dataset dataset,
            ExecutionState execution,
            BlockedClients blockedClients,
            InProcessCalls inProcessCalls,
            int source) {
        this.options = options;
        this.client = client;
        this.dataset = dataset;
        this.execution = execution;
        this.blockedClients = blockedClients;
        this.inProcessCalls = inProcessCalls;
        this.source = source;
    }

    /**
     * Writes the requests for the target. {@code select} is true if the connection must change its database.
     *
     * @throws java.io.UncheckedIOException if the requests exceed {@link #MAX_REQUEST_BYTES}
     */
    void writeRequests(RespWriter out, DumpWriter payload, boolean select, boolean cluster, long nowMs) {
        sent.clear();
        replies = 0;
        preambleReplies = 0;
        byte[] password = options.password;
        byte[] user = options.user;
        if (password != null) {
            out.array(user == null ? 2 : 3);
            out.bulk("AUTH");
            if (user != null) {
                out.bulk(user);
            }
            out.bulk(password);
            preambleReplies++;
        }
        if (select) {
            out.array(2);
            out.bulk("SELECT");
            out.bulkInteger(options.database);
            preambleReplies++;
        }
        dataset.history().onKeysExported();
        Database from = dataset.database(source);
        for (byte[] key : options.keys) {
            KeyEntry entry = from.find(key);
            if (entry != null && !entry.isExpired(nowMs)) {
                restore(out, payload, entry, cluster, nowMs);
                sent.add(key);
            }
        }
    }

    private void restore(RespWriter out, DumpWriter payload, KeyEntry entry, boolean cluster, long nowMs) {
        long ttlMs = entry.expireAtMs() == KeyEntry.NEVER ? 0 : Math.max(1, entry.expireAtMs() - nowMs);
        payload.write(entry.value().withoutReferences());
        if ((long) out.length() + entry.key().length + payload.length() > MAX_REQUEST_BYTES) {
            throw Disk.failure("the keys exceed the size limit of one MIGRATE request; migrate fewer keys at a time");
        }
        out.array(options.replace ? 5 : 4);
        out.bulk(cluster ? RESTORE_ASKING : RESTORE);
        out.bulk(entry.key());
        out.bulkInteger(ttlMs);
        out.bulk(payload.buffer(), 0, payload.length());
        if (options.replace) {
            out.bulk(REPLACE);
        }
    }

    /** Handles a reply from the target. Returns true if it was the last. */
    boolean onReply(RespValue reply) {
        boolean isRestoreReply = replies >= preambleReplies;
        if (reply instanceof RespValue.ErrorReply errorReply) {
            preambleFailed |= !isRestoreReply;
            if (error == null) {
                String text = errorReply.text();
                error = "ERR Target instance replied with error: "
                        + text.substring(0, Math.min(text.length(), MAX_ERROR_LENGTH));
            }
        } else if (isRestoreReply && !preambleFailed) {
            moved.add(sent.get(replies - preambleReplies));
        }
        replies++;
        return isComplete();
    }

    int pendingReplies() {
        return preambleReplies + sent.size() - replies;
    }

    boolean isComplete() {
        return pendingReplies() == 0;
    }

    /** Returns true if neither an error nor a reply to {@code RESTORE} has arrived. */
    boolean isRetryable() {
        return replies <= preambleReplies && error == null;
    }

    boolean failed() {
        return error != null;
    }

    /**
     * Deletes the migrated keys and replies to the client, with {@code failure} if the target returned no error. If
     * writes are no longer paused, this node has become a replica: its keys belong to the master and are not deleted,
     * and the client has already been unblocked.
     */
    void finish(@Nullable String failure) {
        if (!options.copy && !moved.isEmpty() && execution.pauses().isActive(Pauses.Purpose.MIGRATE)) {
            byte[][] args = new byte[moved.size() + 1][];
            args[0] = DEL;
            for (int i = 0; i < moved.size(); i++) {
                args[i + 1] = moved.get(i);
            }
            inProcessCalls.executeInternalFor(client, source, Args.of(args));
            moved.forEach(dataset.history()::onKeyMigrated);
        }
        String message = error != null ? error : failure;
        blockedClients.resume(client, reply -> {
            if (message == null) {
                reply.ok();
            } else {
                reply.error(message);
            }
        });
        if (message != null && options.administrative && client.queryBufferBytes() > 0) {
            // Ends the deployment's own pipeline. Its next MIGRATE would pause writes for another timeout.
            client.closeAfterReply();
        }
    }
}
