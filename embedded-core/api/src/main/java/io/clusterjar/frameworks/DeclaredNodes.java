package io.clusterjar.frameworks;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import io.clusterjar.internal.settings.EngineOptions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The node attributes that all deployment annotations share.
 *
 * @param config the parameters of every node, with lower-case names
 * @param password empty for none, or to use the one in {@code config}
 * @param ports empty, the first port, or one port per node
 * @param journal true to record requests from the start
 * @param engine null to use the system property
 * @param version null to use the system property
 */
public record DeclaredNodes(
        int minReplicasToWrite,
        Map<String, String> config,
        String password,
        List<Integer> ports,
        boolean journal,
        boolean tls,
        @Nullable NodeEngine engine,
        @Nullable ServerVersion version,
        DeclaredFiles files) {
    private static final String PASSWORD = "requirepass";

    public static final DeclaredNodes DEFAULTS =
            new DeclaredNodes(0, Map.of(), "", List.of(), false, false, null, null, DeclaredFiles.NONE);

    /**
     * Parses annotation attributes.
     *
     * @throws IllegalArgumentException if {@code config} is malformed, or both it and {@code password} set a password
     */
    public static DeclaredNodes of(int minReplicasToWrite, String[] config, String password, int[] ports) {
        Map<String, String> parameters = AnnotationAttributes.parameters("config", config);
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
                null,
                null,
                DeclaredFiles.NONE);
    }

    public DeclaredNodes journal(boolean enabled) {
        return new DeclaredNodes(minReplicasToWrite, config, password, ports, enabled, tls, engine, version, files);
    }

    public DeclaredNodes tls(boolean enabled) {
        return new DeclaredNodes(minReplicasToWrite, config, password, ports, journal, enabled, engine, version, files);
    }

    /**
     * Returns a copy with the given engine, or with the default if there is none.
     *
     * @throws IllegalArgumentException if several are given
     */
    public DeclaredNodes engine(NodeEngine... engines) {
        if (engines.length > 1) {
            throw new IllegalArgumentException(
                    "engine=" + Arrays.toString(engines) + " must contain at most one engine");
        }
        NodeEngine selected = engines.length == 0 ? null : engines[0];
        return new DeclaredNodes(minReplicasToWrite, config, password, ports, journal, tls, selected, version, files);
    }

    /**
     * Returns a copy with the given version, or with the default if there is none.
     *
     * @throws IllegalArgumentException if several are given
     */
    public DeclaredNodes version(ServerVersion... versions) {
        if (versions.length > 1) {
            throw new IllegalArgumentException(
                    "version=" + Arrays.toString(versions) + " must contain at most one version");
        }
        ServerVersion selected = versions.length == 0 ? null : versions[0];
        return new DeclaredNodes(minReplicasToWrite, config, password, ports, journal, tls, engine, selected, files);
    }

    /** Returns a copy with the attributes that name files. */
    public DeclaredNodes files(String[] configFiles, String aclFile, String initialData, String... tlsFiles) {
        DeclaredFiles named = new DeclaredFiles(List.of(configFiles), aclFile, initialData, List.of(tlsFiles));
        return new DeclaredNodes(minReplicasToWrite, config, password, ports, journal, tls, engine, version, named);
    }

    boolean hasFiles() {
        return !files.equals(DeclaredFiles.NONE);
    }

    boolean areExternal() {
        return (engine == null ? EngineOptions.DEFAULT.resolve() : engine) == NodeEngine.EXTERNAL;
    }

    void applyTo(DeploymentBuilder<?> builder) {
        if (minReplicasToWrite != 0) {
            builder.minReplicasToWrite(minReplicasToWrite);
        }
        String configured = config.getOrDefault(PASSWORD, "");
        // a quoted empty string means none
        String required = password.isEmpty() && !configured.equals("\"\"") ? configured : password;
        if (!required.isEmpty()) {
            builder.password(required); // also sets masterauth, unless config has one
        }
        files.applyTo(builder);
        if (tls) {
            builder.tls();
        }
        if (engine != null) {
            builder.engine(engine);
        }
        if (version != null) {
            builder.version(version);
        }
        builder.config(config).journal(journal);
        if (ports.size() == 1) {
            builder.port(ports.get(0));
        } else if (!ports.isEmpty()) {
            builder.ports(ports.stream().mapToInt(Integer::intValue).toArray());
        }
    }
}
