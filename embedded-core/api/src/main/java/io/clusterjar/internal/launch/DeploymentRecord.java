package io.clusterjar.internal.launch;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that a previous deployment left in its directory, in addition to the nodes' own files.
 *
 * @param description its {@link DeploymentLayout#description}, or empty if there is no record
 * @param present the indexes of its nodes, or empty if the membership never changed
 * @param roles the role of each node by index, or empty if nodes persist their own roles
 */
public record DeploymentRecord(String directory, String description, List<Integer> present, List<SavedRole> roles) {
    public DeploymentRecord {
        present = List.copyOf(present);
        roles = List.copyOf(roles);
    }

    /**
     * The persisted role of a node.
     *
     * @param master the master's node name, or its address if it is external; null for a master
     * @param demoted true if {@code FAILOVER} had demoted the node, but had not yet promoted its target
     * @param down true if the node was not running
     * @param address the node's {@code host:port}, or empty if it is not needed
     */
    public record SavedRole(@Nullable String master, boolean demoted, boolean down, String address) {
        private static final String REPLICA_OF = "replicaof ";
        private static final String AT = " at ";
        private static final String DEMOTED = " stepped-back";
        private static final String DOWN = " down";

        SavedRole(@Nullable String master, boolean down) {
            this(master, false, down, "");
        }

        static SavedRole parse(String text) {
            boolean down = text.endsWith(DOWN);
            String rest = down ? text.substring(0, text.length() - DOWN.length()) : text;
            boolean demoted = rest.endsWith(DEMOTED);
            rest = demoted ? rest.substring(0, rest.length() - DEMOTED.length()) : rest;
            int at = rest.indexOf(AT);
            String role = at < 0 ? rest : rest.substring(0, at);
            return new SavedRole(
                    role.startsWith(REPLICA_OF) ? role.substring(REPLICA_OF.length()) : null,
                    demoted,
                    down,
                    at < 0 ? "" : rest.substring(at + AT.length()));
        }

        /** Returns the group's first master that was running, or else the first that was down. */
        static int lastMaster(List<Integer> group, List<SavedRole> roles) {
            int down = group.getFirst();
            boolean found = false;
            for (int node : group) {
                SavedRole role = node < roles.size() ? roles.get(node) : new SavedRole(null, true);
                if (role.master() == null && !role.down()) {
                    return node;
                }
                if (role.master() == null && !found) {
                    down = node;
                    found = true;
                }
            }
            return down;
        }

        @Override
        public String toString() {
            String role = master == null ? "master" : REPLICA_OF + master;
            return role + (address.isEmpty() ? "" : AT + address) + (demoted ? DEMOTED : "") + (down ? DOWN : "");
        }
    }

    boolean isEmpty() {
        return description.isEmpty();
    }

    /** Returns the exception for a requested topology that does not match the directory. */
    IllegalArgumentException mismatch(String requested) {
        return mismatch(description, requested);
    }

    IllegalArgumentException mismatch(String found, String requested) {
        return new IllegalArgumentException("directory=" + directory + " contains " + found
                + ", but the settings request " + requested + ". Configure the same topology or use another directory");
    }
}
