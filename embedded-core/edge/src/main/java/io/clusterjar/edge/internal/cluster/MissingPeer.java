package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.port.net.Address;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A machine that did not resolve, or that has a node without a usable report.
 *
 * @param name the address or host name, which stays the same while the cause varies
 * @param text the name and the cause, for people
 */
record MissingPeer(String name, Cause cause, String text) {
    enum Cause {
        UNRESOLVED,
        UNREACHABLE,
        /** Runs, and reports once it has loaded its data. */
        LOADING,
        /** Rejects a certificate or the login. */
        REJECTED,
        /** Is a second address of another peer. */
        ALIAS,
        /** Has another number of replicas. */
        OTHER_REPLICAS,
        OTHER_SITE,
        /** Is on the other side of a {@link Split}. */
        SPLIT,
        /** Has a copy of another machine's directory. */
        COPY,
        /** Has the node IDs of another machine, and may be the original. */
        CONTESTED
    }

    static MissingPeer at(Address node, Cause cause, String detail) {
        String name = node.toBracketedString();
        return new MissingPeer(name, cause, name + " (" + detail + ")");
    }

    static String describe(List<MissingPeer> peers) {
        return peers.stream().map(MissingPeer::text).collect(Collectors.joining("; "));
    }

    /** Returns true for a machine that runs, but cannot take part until a person corrects it. */
    boolean needsOperator() {
        return cause != Cause.UNRESOLVED && cause != Cause.UNREACHABLE && cause != Cause.LOADING;
    }

    boolean isLoadingOn(Peer machine) {
        return cause == Cause.LOADING
                && machine.nodes().stream().map(Address::toBracketedString).anyMatch(name::equals);
    }

    /** Returns true for a machine that runs with data of this site, and must therefore not be given up as lost. */
    boolean isRecoverable() {
        return cause == Cause.REJECTED || cause == Cause.CONTESTED;
    }

    Reason reason() {
        ReasonCode code = switch (cause) {
            case UNRESOLVED -> ReasonCode.ADDRESS_UNAVAILABLE;
            case UNREACHABLE, LOADING -> ReasonCode.MACHINE_MISSING;
            case REJECTED -> ReasonCode.CREDENTIALS;
            case ALIAS, OTHER_REPLICAS -> ReasonCode.MISCONFIGURED;
            case SPLIT -> ReasonCode.SITE_SPLIT;
            case OTHER_SITE, COPY, CONTESTED -> ReasonCode.WRONG_DIRECTORY;
        };
        return code.because(text);
    }
}
