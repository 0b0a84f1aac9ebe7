package io.clusterjar.launch;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a directory says of the deployment that has its files there, where the files of the nodes do not.
 *
 * @param directory where it was found
 * @param title {@link Formation#title} of the deployment; empty when the directory says nothing
 * @param present the places that had a node, from 0; empty when they are those that the title tells
 * @param parts the part of each node, in the order of their places; empty when they remember it themselves
 */
public record DeploymentRecord(String directory, String title, List<Integer> present, List<Part> parts) {
    /** Keeps copies of the lists. */
    public DeploymentRecord {
        present = List.copyOf(present);
        parts = List.copyOf(parts);
    }

    /**
     * The part of a node.
     *
     * @param master the name of the place that it follows, or the address where that is elsewhere; null for a master
     * @param steppedBack whether it was a master, and the one that it follows had not taken its part yet
     * @param down whether it had no process
     * @param address where it was, as {@code host:port}; empty where nobody has to know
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

    /** Whether the directory says nothing. */
    boolean isEmpty() {
        return title.isEmpty();
    }

    /** That {@code wanted} cannot be made of what is in the directory. */
    IllegalArgumentException refusal(String wanted) {
        return refusal(title, wanted);
    }

    /** That {@code wanted} cannot be made of {@code found}, which is in the directory. */
    IllegalArgumentException refusal(String found, String wanted) {
        return new IllegalArgumentException("directory=" + directory + " contains " + found
                + ", but the builder requests " + wanted + ". Configure the same topology or use another directory");
    }
}
