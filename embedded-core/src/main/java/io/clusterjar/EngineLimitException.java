package io.clusterjar;

import io.clusterjar.launch.process.NotAllowedException;

/**
 * Something was asked of nodes that their {@link NodeEngine} cannot do; the message says which one can. JUnit's extensions
 * make an aborted test of it, not a failed one.
 *
 * @since 0.1.0
 */
public final class EngineLimitException extends ClusterjarException {
    private static final long serialVersionUID = 1L;

    private EngineLimitException(String message) {
        super(message);
    }

    /** Only nodes of ours can do it. */
    static EngineLimitException embeddedOnly(String what, NodeEngine present) {
        return new EngineLimitException(
                what + " needs nodes within this JVM (engine EMBEDDED), and these are " + describe(present));
    }

    /** It takes nodes whose lives and network are the deployment's. */
    static EngineLimitException ownOnly(String what) {
        return new EngineLimitException(
                what + " needs nodes that were started for the test (engine EMBEDDED or PROCESS)," + " and these are "
                        + describe(NodeEngine.EXTERNAL));
    }

    /** Reports that server processes cannot be told apart because the machine lacks a loopback address. */
    static EngineLimitException missingLoopbackAddress(String address) {
        return new EngineLimitException("Network faults with engine PROCESS need one loopback address per node, but "
                + address + " is not a local address. Add the addresses (on macOS: sudo ifconfig lo0 alias " + address
                + ") before the deployment starts, or use engine EMBEDDED");
    }

    private static String describe(NodeEngine present) {
        return switch (present) {
            case EMBEDDED -> "in it";
            case PROCESS -> "processes of a real server";
            case EXTERNAL -> "servers that ran before it (engine EXTERNAL)";
        };
    }

    /** Servers that are there already do not fit, or nobody has allowed it. */
    static EngineLimitException of(NotAllowedException refusal) {
        String allow = NodeEngine.EXTERNAL_DATA_PROPERTY;
        return new EngineLimitException(refusal.getMessage()
                + switch (refusal.reason()) {
                    case UNFIT -> ". Engines EMBEDDED and PROCESS start what a test wants";
                    case KEYS ->
                        ". " + allow + "=flush lets tests remove all keys, " + allow
                                + "=keep lets them run beside these";
                    case SETTINGS -> ". " + allow + "=flush lets tests change it for their time, and remove all keys";
                });
    }
}
