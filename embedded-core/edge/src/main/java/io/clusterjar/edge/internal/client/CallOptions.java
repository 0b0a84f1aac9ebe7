package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.internal.client.Reply;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The time limit of a command, and the acknowledgements that a write waits for.
 *
 * @param replicas the replicas that must receive a write or, with {@code fsync}, store it
 * @param majority true if a majority of the copies must store it too
 * @param event returns a new stored event for each write, or is null
 */
public record CallOptions(
        Duration timeout,
        int replicas,
        boolean fsync,
        boolean majority,
        @Nullable Supplier<byte[]> event) {
    public static final CallOptions DEFAULT = new CallOptions(Duration.ofSeconds(30), 0, false, false, null);

    public CallOptions {
        if (majority && replicas > 0) {
            throw new IllegalArgumentException(
                    "waitingForMajority() determines the number of replicas. Remove waitingForReplicas(" + replicas
                            + ")");
        }
    }

    public CallOptions withTimeout(Duration limit) {
        Objects.requireNonNull(limit, "timeout");
        if (limit.compareTo(Duration.ofMillis(1)) < 0 || limit.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("timeout=" + limit + " must be between 1 millisecond and 1 day");
        }
        return new CallOptions(limit, replicas, fsync, majority, event);
    }

    public CallOptions withReplicas(int count) {
        if (count < 0) {
            throw new IllegalArgumentException("replicas=" + count + " must not be negative");
        }
        return new CallOptions(timeout, count, fsync, majority, event);
    }

    public CallOptions withFsync() {
        return new CallOptions(timeout, replicas, true, majority, event);
    }

    public CallOptions withMajority() {
        return new CallOptions(timeout, replicas, fsync, true, event);
    }

    public CallOptions withEvent(Supplier<byte[]> entries) {
        return new CallOptions(timeout, replicas, fsync, majority, entries);
    }

    boolean waits() {
        return majority || fsync || replicas > 0;
    }

    /** Returns true if a reply needs the acknowledgements. An error can depend on data, or follow a script's writes. */
    boolean waitsAfter(Reply reply, boolean isScript) {
        return !reply.isError() || (majority && (isScript || !Call.isTransient(reply)));
    }

    /** Returns the command that waits for the acknowledgements of the connection's last write. */
    byte[][] waitCommand(Duration limit) {
        String count = Integer.toString(replicas);
        String limitMs = Long.toString(Math.max(1, limit.toMillis())); // 0 would wait for ever
        if (majority) {
            return RequestArgs.utf8(SiteRequest.CONFIRM.command(limitMs).toArray(new String[0]));
        }
        return fsync ? RequestArgs.utf8("WAITAOF", "1", count, limitMs) : RequestArgs.utf8("WAIT", count, limitMs);
    }

    /** Returns what the reply to {@link #waitCommand} lacks, or null if it confirms the write. */
    @Nullable
    String shortfall(Reply reply) {
        if (majority) {
            return reply.isError() ? "it was not confirmed: " + reason(reply.readableText()) : null;
        }
        if (reply.isError()) {
            return (fsync ? "WAITAOF" : "WAIT") + " failed: " + reply.readableText();
        }
        if (fsync && count(reply.at(0)) < 1) {
            return "it was not fsynced within " + Durations.format(timeout);
        }
        long acknowledged = count(fsync ? reply.at(1) : reply);
        return acknowledged >= replicas
                ? null
                : acknowledged + " of " + replicas + " replicas " + (fsync ? "fsynced" : "acknowledged") + " it within "
                        + Durations.format(timeout);
    }

    private static String reason(String error) {
        return error.startsWith(SiteRequest.UNSUPPORTED)
                ? "its master is a real server"
                : error.substring(error.indexOf(' ') + 1);
    }

    private static long count(Reply reply) {
        return reply.type() == Reply.Type.INTEGER ? Long.parseLong(reply.text()) : 0;
    }
}
