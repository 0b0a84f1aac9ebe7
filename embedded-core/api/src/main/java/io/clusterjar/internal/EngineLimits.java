package io.clusterjar.internal;

import io.clusterjar.EngineLimitException;
import io.clusterjar.NodeEngine;
import io.clusterjar.internal.process.ExternalServerException;

/** Rejects operations that a {@link NodeEngine} does not support. */
public final class EngineLimits {
    private EngineLimits() {}

    /** Reports a feature that requires embedded nodes. */
    public static EngineLimitException embeddedOnly(String feature, NodeEngine actual) {
        return new EngineLimitException(
                feature + " requires engine EMBEDDED, but the deployment uses " + describe(actual));
    }

    /** Reports a feature that requires nodes started by the deployment. */
    public static EngineLimitException managedOnly(String feature) {
        return new EngineLimitException(feature + " requires engine EMBEDDED or PROCESS, but the deployment uses "
                + describe(NodeEngine.EXTERNAL));
    }

    /** Reports that the machine lacks a loopback address that engine PROCESS needs to identify a node. */
    public static EngineLimitException missingLoopbackAddress(String address) {
        return new EngineLimitException("Network faults with engine PROCESS need one loopback address per node, but "
                + address + " is not a local address. Add the addresses (on macOS: sudo ifconfig lo0 alias "
                + address
                + ") before the deployment starts, or use engine EMBEDDED");
    }

    private static String describe(NodeEngine actual) {
        return switch (actual) {
            case EMBEDDED -> "engine EMBEDDED";
            case PROCESS -> "engine PROCESS (real server processes)";
            case EXTERNAL -> "engine EXTERNAL (existing servers)";
        };
    }

    /** Reports that external servers do not match the test, or that a change to them is not permitted. */
    public static EngineLimitException of(ExternalServerException cause) {
        String property = NodeEngine.EXTERNAL_DATA_PROPERTY;
        return new EngineLimitException(cause.getMessage()
                + switch (cause.reason()) {
                    case UNFIT -> ". Use engine EMBEDDED or PROCESS to start matching servers";
                    case KEYS ->
                        ". Set " + property + "=flush to delete all keys, or " + property
                                + "=keep to run with the existing keys";
                    case SETTINGS ->
                        ". Set " + property + "=flush to allow temporary changes; this also deletes all keys";
                });
    }
}
