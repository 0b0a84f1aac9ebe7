package io.clusterjar.edge.internal.machine;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.StartFailedException;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.config.MachineLink;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.internal.settings.NodeSettings;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts the nodes of a machine with production defaults. */
public final class MachineLauncher {
    private MachineLauncher() {}

    /** Starts the private node of an outbox. */
    public static Machine startOutbox(MachineSettings settings) {
        return start(settings, null, config -> config.edge(new EdgeSettings.Machine(false, null, true)), _ -> {});
    }

    /**
     * Starts one standalone node.
     *
     * @param defaultPassword the password if the user has set neither a port nor a login, or null for none
     * @param beforeStart receives the node's checked configuration, before the directory is locked or changed
     */
    public static Machine start(
            MachineSettings settings, @Nullable String defaultPassword, Consumer<ServerConfig> beforeStart) {
        return start(settings, defaultPassword, _ -> {}, beforeStart);
    }

    private static Machine start(
            MachineSettings settings,
            @Nullable String defaultPassword,
            Consumer<ServerConfig> completion,
            Consumer<ServerConfig> beforeStart) {
        DataDirectory.check(settings, false);
        ProductionConfig production = new ProductionConfig(settings);
        EmbeddedRedisBuilder builder = configure(EmbeddedRedis.builder(), settings, production);
        Handles.settings(builder).addCompletion(resolved -> ClientPort.configure(resolved, defaultPassword));
        Handles.settings(builder).addCompletion(resolved -> completion.accept(resolved.config()));
        AtomicReference<NodeSettings.Resolved> completed = new AtomicReference<>();
        Handles.settings(builder).addCompletion(completed::set);
        DeploymentSpec spec = builder.spec();
        beforeStart.accept(production.config());
        boolean adopted = DataDirectory.prepare(settings, Objects.requireNonNull(completed.get()));
        RedisDeployment started;
        try {
            started = spec.start();
        } catch (StartFailedException e) {
            throw adopted ? DataDirectory.undoAdoption(settings, production.config(), e) : e;
        }
        return CertificateRenewal.addTo(Machine.owning(settings, started));
    }

    /** Returns the configuration of a standalone node, without starting it. */
    public static ServerConfig configOf(MachineSettings settings) {
        ProductionConfig production = new ProductionConfig(settings);
        var _ = configure(EmbeddedRedis.builder(), settings, production).spec();
        return production.config();
    }

    /** Applies the settings and the production defaults. No system property affects the result. */
    public static <B extends DeploymentBuilder<B>> B configure(B builder, MachineSettings settings) {
        return configure(builder, settings, new ProductionConfig(settings));
    }

    private static <B extends DeploymentBuilder<B>> B configure(
            B builder, MachineSettings settings, ProductionConfig production) {
        builder.name(settings.name())
                .storage(settings.storage())
                .version(settings.version())
                .engine(NodeEngine.EMBEDDED)
                .recordRequests(false)
                .skipIdleTime(false)
                .keepClockOnReset(false)
                .config("appendonly", "yes");
        settings.modules().forEach(builder::modules);
        NodeSettings nodeSettings = Handles.settings(builder);
        nodeSettings.useInProduction(production);

        MachineLink link = new MachineLink(settings.diskBudget());
        nodeSettings.addCompletion(resolved -> resolved.config().machineLink(link));
        for (Map.Entry<String, String> parameter : settings.parameters()) {
            applyParameter(builder, parameter.getKey(), parameter.getValue());
        }
        if (settings.bind() != null) {
            builder.config("bind", settings.bind());
        }
        if (settings.port() != 0) {
            builder.port(settings.port());
            nodeSettings.parameters().addLiteral("port", Integer.toString(settings.port())); // overrides the files
        }
        if (settings.password() != null) { // password(..) would also send it to the upstream server
            nodeSettings.parameters().addLiteral("requirepass", settings.password());
        }
        TlsFiles tls = settings.tls();
        if (tls != null) {
            builder.tls(
                    String.valueOf(tls.certificate()),
                    String.valueOf(tls.key()),
                    tls.ca().toString());
        }
        for (Path file : settings.configFiles()) {
            builder.configFile(file);
        }
        if (settings.aclFile() != null) {
            builder.aclFile(settings.aclFile());
        }
        return builder;
    }

    private static void applyParameter(DeploymentBuilder<?> builder, String name, String value) {
        String advice = switch (name.toLowerCase(Locale.ROOT)) {
            case "appendonly" -> value.equalsIgnoreCase("yes") ? null : "the AOF is always on. Remove it";
            case "aclfile" -> "use aclFile(..)";
            case "port", "tls-port" -> "use port(..), and tls(..) for TLS";
            case "replicaof", "slaveof" -> "use replicaOf(..)";
            case "dir" -> "pass the directory to EdgeRedis.builder(..)";
            case "cluster-enabled" -> "the options of the builder determine the topology. Remove it";
            default -> null;
        };
        if (advice != null) {
            throw new IllegalArgumentException(name + "=" + value + ": " + advice);
        }
        builder.config(name, value);
    }
}
