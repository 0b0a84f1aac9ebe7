package io.clusterjar.command;

import io.clusterjar.protocol.Args;
import java.util.BitSet;

/**
 * Selects the sensitive arguments of a request. They are replaced with {@value #REDACTED} wherever requests are
 * displayed or recorded.
 */
@FunctionalInterface
public interface Secrets {
    String REDACTED = "(redacted)";

    Secrets NONE = (args, words) -> {};

    /** Sets the bits of the sensitive arguments. Must tolerate malformed requests. */
    void mark(Args args, BitSet words);

    /** Redacts all arguments starting at {@code first}. */
    static Secrets from(int first) {
        return (args, words) -> words.set(first, Math.max(first, args.count()));
    }
}
