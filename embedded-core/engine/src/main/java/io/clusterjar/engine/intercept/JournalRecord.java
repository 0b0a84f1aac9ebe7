package io.clusterjar.engine.intercept;

import java.util.List;

/**
 * A request and its reply, as recorded in the journal.
 *
 * @param arrivalNs the arrival time, in the deployment's base time
 * @param durationNs the time until the reply
 * @param byReplica whether the node was a replica
 * @param connection the client ID
 * @param clientName the client name, or empty
 * @param library the client library reported by {@code CLIENT SETINFO}, or empty
 * @param endpoint the name of the client's network endpoint
 * @param command the lower-case name, such as {@code client|setname}
 * @param args the truncated arguments, starting with the command name, with secrets redacted
 * @param keys the truncated keys
 * @param slot the slot of the first key, or -1
 * @param reply the first bytes of the RESP reply, or empty if there was none
 * @param secrecy what {@link JournalText} hides
 */
public record JournalRecord(
        long arrivalNs,
        long durationNs,
        String node,
        boolean byReplica,
        Source source,
        long connection,
        String clientName,
        String library,
        String endpoint,
        String command,
        boolean isReadOnly,
        boolean isWrite,
        List<byte[]> args,
        List<byte[]> keys,
        int slot,
        byte[] reply,
        Secrecy secrecy)
        implements RequestView {
    private static final int OVERHEAD_BYTES = 250;
    private static final int ARG_OVERHEAD_BYTES = 24;

    /** The origin of a command. */
    public enum Source {
        CLIENT,
        TRANSACTION,
        SCRIPT
    }

    @Override
    public boolean hidesArguments() {
        return secrecy == Secrecy.ARGUMENTS_AND_REPLY;
    }

    /** Returns the approximate heap size. */
    long sizeBytes() {
        long bytes = (long) OVERHEAD_BYTES + reply.length;
        for (byte[] arg : args) {
            bytes += (long) ARG_OVERHEAD_BYTES + arg.length;
        }
        for (byte[] key : keys) {
            bytes += (long) ARG_OVERHEAD_BYTES + key.length;
        }
        return bytes;
    }
}
