package io.clusterjar.integration;

import io.clusterjar.Backstage;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.NodeEngine;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What annotations say of the nodes of a cluster and of a standalone deployment alike.
 *
 * @param minReplicasToWrite how many replicas must have answered lately for a master to take writes
 * @param config parameters of every node, names in lower case
 * @param password of every node; empty for none, or for what {@code config} says
 * @param ports none, the first, or one for each node
 * @param journal whether requests are written down from the start
 * @param tls whether clients come by TLS
 * @param engine what the nodes are made of; null for what the system property says
 */
public record DeclaredNodes(
        int minReplicasToWrite,
        Map<String, String> config,
        String password,
        List<Integer> ports,
        boolean journal,
        boolean tls,
        @Nullable NodeEngine engine) {
    private static final String PASSWORD = "requirepass";

    /** Nodes of which nothing is said. */
    public static final DeclaredNodes PLAIN = new DeclaredNodes(0, Map.of(), "", List.of(), false, false, null);

    /**
     * Reads attributes as annotations have them.
     *
     * @throws IllegalArgumentException when {@code config} cannot be read, or names a password beside {@code password}
     */
    public static DeclaredNodes of(int minReplicasToWrite, String[] config, String password, int[] ports) {
        Map<String, String> parameters = AttributeText.parameters("config", config);
        if (!password.isEmpty() && parameters.containsKey(PASSWORD)) {
            throw new IllegalArgumentException("password and " + PASSWORD + " in config are both set; remove one");
        }
        return new DeclaredNodes(
                minReplicasToWrite,
                parameters,
                password,
                Arrays.stream(ports).boxed().toList(),
                false,
                false,
                null);
    }

    /** The same, with a journal from the start or without. */
    public DeclaredNodes journal(boolean isKept) {
        return new DeclaredNodes(minReplicasToWrite, config, password, ports, isKept, tls, engine);
    }

    /** The same, for clients that come by TLS or without. */
    public DeclaredNodes tls(boolean isWanted) {
        return new DeclaredNodes(minReplicasToWrite, config, password, ports, journal, isWanted, engine);
    }

    /**
     * The same, made of what an attribute says, which names one engine or none.
     *
     * @throws IllegalArgumentException when it names several
     */
    public DeclaredNodes engine(NodeEngine... wanted) {
        if (wanted.length > 1) {
            throw new IllegalArgumentException(
                    "engine=" + Arrays.toString(wanted) + " must contain at most one engine");
        }
        NodeEngine one = wanted.length == 0 ? null : wanted[0];
        return new DeclaredNodes(minReplicasToWrite, config, password, ports, journal, tls, one);
    }

    /** Whether they run before the deployment, and others may use them. */
    boolean areExternal() {
        return engine == null ? Backstage.isExternalByDefault() : engine == NodeEngine.EXTERNAL;
    }

    void applyTo(DeploymentBuilder<?> builder) {
        if (minReplicasToWrite != 0) {
            builder.minReplicasToWrite(minReplicasToWrite);
        }
        String configured = config.getOrDefault(PASSWORD, "");
        String required = password.isEmpty() && !configured.equals("\"\"") ? configured : password; // "" is empty
        if (!required.isEmpty()) {
            builder.password(required); // replicas need it as well, unless config has a masterauth
        }
        if (tls) {
            builder.tls();
        }
        if (engine != null) {
            builder.engine(engine);
        }
        builder.config(config).journal(journal);
        if (ports.size() == 1) {
            builder.port(ports.get(0));
        } else if (!ports.isEmpty()) {
            builder.ports(ports.stream().mapToInt(Integer::intValue).toArray());
        }
    }
}
