package io.clusterjar.cli.deployment;

import static io.clusterjar.cli.deployment.DeploymentOptions.FREE_PORTS;
import static java.util.Objects.requireNonNull;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.Predixy;
import io.clusterjar.RedisDeployment;
import io.clusterjar.StartFailedException;
import io.clusterjar.Twemproxy;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.UsageException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Starts the deployment that {@link DeploymentOptions} describe, with its proxy. The start throws
 * {@link UsageException} for an invalid option or file, and {@link CommandException} if the nodes cannot run.
 */
public final class DeploymentLauncher {
    private final DeploymentOptions options;
    private final Consumer<DeploymentBuilder<?>> customizer;

    /** Creates a launcher. The customizer sets further options on the builder. */
    public DeploymentLauncher(DeploymentOptions options, Consumer<DeploymentBuilder<?>> customizer) {
        this.options = requireNonNull(options, "options");
        this.customizer = requireNonNull(customizer, "customizer");
    }

    /** Starts on the ports of the options, or on their defaults. */
    public RedisDeployment start() {
        return withProxy(startNodes(options.getPort(), options.getSentinelPort()));
    }

    /**
     * Starts on the ports of the options. Where the options have none, it uses the preferred ports if they are free,
     * and otherwise any free ports.
     *
     * @param warnings receives a message if the preferred ports are in use
     */
    public RedisDeployment startPreferring(int port, int sentinelPort, Consumer<String> warnings) {
        requireNonNull(warnings, "warnings");
        boolean hasFallback = options.portOr(port) != options.portOr(FREE_PORTS)
                || (!options.getSentinel().isEmpty()
                        && options.sentinelPortOr(sentinelPort) != options.sentinelPortOr(FREE_PORTS));
        RedisDeployment deployment;
        try {
            deployment = startNodes(options.portOr(port), options.sentinelPortOr(sentinelPort));
        } catch (PortInUseException e) {
            if (!hasFallback) {
                throw e;
            }
            deployment = startNodes(options.portOr(FREE_PORTS), options.sentinelPortOr(FREE_PORTS));
            warnings.accept(e.reason + "; using free ports instead");
        }
        return withProxy(deployment);
    }

    private RedisDeployment startNodes(int port, int sentinelPort) {
        try {
            DeploymentBuilder<?> builder = builder(sentinelPort);
            configure(builder, port);
            return builder.spec().start();
        } catch (IllegalArgumentException | UncheckedIOException e) {
            throw new UsageException(firstLine(e));
        } catch (StartFailedException e) {
            String reason = firstLine(e.getCause() instanceof Exception cause ? cause : e);
            if (e.getCause() instanceof AwaitTimeoutException) {
                throw new CommandException("the nodes did not converge with this configuration: " + reason, e);
            }
            throw reason.toLowerCase(Locale.ROOT).contains("cannot listen on")
                    ? new PortInUseException(reason, e)
                    : new CommandException(reason, e);
        }
    }

    private DeploymentBuilder<?> builder(int sentinelPort) {
        Path twemproxy = options.getTwemproxy();
        if (twemproxy != null) {
            return EmbeddedRedis.builder()
                    .masters(Twemproxy.config(twemproxy).servers())
                    .replicas(options.getReplicas());
        }
        if (options.isStandalone()) {
            return EmbeddedRedis.builder().replicas(options.getReplicas());
        }
        if (!options.getSentinel().isEmpty()) {
            EmbeddedSentinelBuilder builder = EmbeddedSentinel.builder()
                    .masters(options.getSentinel().toArray(new String[0]))
                    .replicas(options.getReplicas())
                    .sentinels(options.getSentinels());
            return sentinelPort == FREE_PORTS ? builder : builder.sentinelPort(sentinelPort);
        }
        return EmbeddedCluster.builder().masters(options.getMasters()).replicas(options.getReplicas());
    }

    private void configure(DeploymentBuilder<?> builder, int port) {
        if (port != FREE_PORTS) {
            builder.port(port);
        }
        builder.config(options.getConfig());
        Optional.ofNullable(options.getVersion()).ifPresent(builder::version);
        if (options.isTls()) {
            builder.tls();
        }
        Optional.ofNullable(options.getDirectory()).ifPresent(builder::directory);
        Optional.ofNullable(options.getPassword()).ifPresent(builder::password);
        customizer.accept(builder);
    }

    private RedisDeployment withProxy(RedisDeployment deployment) {
        Path twemproxy = options.getTwemproxy();
        Path predixy = options.getPredixy();
        try {
            if (twemproxy != null) {
                deployment.proxy(Twemproxy.config(twemproxy));
            } else if (predixy != null) {
                deployment.proxy(Predixy.config(predixy));
            }
            return deployment;
        } catch (RuntimeException e) {
            deployment.close();
            if (e instanceof IllegalArgumentException || e instanceof UncheckedIOException) {
                throw new UsageException(firstLine(e));
            }
            throw e instanceof StartFailedException ? new CommandException(firstLine(e), e) : e;
        }
    }

    private static String firstLine(Exception e) {
        String message = e.getMessage();
        return message == null ? e.toString() : message.lines().findFirst().orElse(message);
    }

    private static final class PortInUseException extends CommandException {
        private static final long serialVersionUID = 1L;

        private final String reason;

        PortInUseException(String reason, Throwable cause) {
            super(reason + "; choose other ports with --port", cause);
            this.reason = reason;
        }
    }
}
