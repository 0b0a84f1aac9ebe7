package io.clusterjar.launch;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that a previous deployment left in its directory, in addition to the nodes' own files.
 *
 * @param title its {@link Formation#title}, or empty if there is no record
 * @param present the indexes of its nodes, or empty if the membership never changed
 * @param parts the role of each node by index, or empty if nodes persist their own roles
 */
public record DeploymentRecord(String directory, String title, List<Integer> present, List<Part> parts) {
    public DeploymentRecord {
        present = List.copyOf(present);
        parts = List.copyOf(parts);
    }

    /**
     * The persisted role of a node.
     *
     * @param master the master's node name, or its address if it is external; null for a master
     * @param steppedBack true if {@code FAILOVER} had demoted the node, but had not yet promoted its target
     * @param down true if the node was not running
     * @param address the node's {@code host:port}, or empty if it is not needed
     */
    public record Part(@Nullable String master, boolean steppedBack, boolean down, String address) {
        private static final String FOLLOWS = "replicaof ";
        private static final String AT = " at ";
        private static final String STEPPED_BACK = " stepped-back";
        private static final String DOWN = " down";

        Part(@Nullable String master, boolean down) {
            this(master, false, down, "");
        }

        static Part read(String text) {
            boolean down = text.endsWith(DOWN);
            String rest = down ? text.substring(0, text.length() - DOWN.length()) : text;
            boolean steppedBack = rest.endsWith(STEPPED_BACK);
            rest = steppedBack ? rest.substring(0, rest.length() - STEPPED_BACK.length()) : rest;
            int at = rest.indexOf(AT);
            String role = at < 0 ? rest : rest.substring(0, at);
            return new Part(
                    role.startsWith(FOLLOWS) ? role.substring(FOLLOWS.length()) : null,
                    steppedBack,
                    down,
                    at < 0 ? "" : rest.substring(at + AT.length()));
        }

        @Override
        public String toString() {
            String role = master == null ? "master" : FOLLOWS + master;
            return role
                    + (address.isEmpty() ? "" : AT + address)
                    + (steppedBack ? STEPPED_BACK : "")
                    + (down ? DOWN : "");
        }
    }

    boolean isEmpty() {
        return title.isEmpty();
    }

    /** Returns the exception for a requested topology that does not match the directory. */
    IllegalArgumentException refusal(String wanted) {
        return refusal(title, wanted);
    }

    IllegalArgumentException refusal(String found, String wanted) {
        return new IllegalArgumentException("directory=" + directory + " contains " + found
                + ", but the builder requests " + wanted + ". Configure the same topology or use another directory");
    }
}
