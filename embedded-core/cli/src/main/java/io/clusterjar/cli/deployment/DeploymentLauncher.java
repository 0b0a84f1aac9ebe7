package io.clusterjar.cli.deployment;

import static io.clusterjar.cli.deployment.DeploymentOptions.FREE_PORTS;
import static java.util.Objects.requireNonNull;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.Predixy;
import io.clusterjar.RedisDeployment;
import io.clusterjar.StartFailedException;
import io.clusterjar.Twemproxy;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.PortProbe;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.frameworks.DeploymentDescription;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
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

    /**
     * Starts on the ports of the options. Where the options have none, it uses the preferred ports if they are free,
     * and otherwise any free ports. The nodes and the sentinels move independently.
     *
     * @param warnings receives a message if the preferred ports are in use, or another program shares an explicit port
     */
    public RedisDeployment startPreferring(int port, int sentinelPort, Consumer<String> warnings) {
        requireNonNull(warnings, "warnings");
        List<Integer> explicitPorts = fixedPorts(onPorts(FREE_PORTS, FREE_PORTS));
        List<PortProbe.Listener> others = PortProbe.findListeners(fixedPorts(onPorts(port, sentinelPort)));
        List<PortProbe.Listener> avoided = others.stream()
                .filter(other -> !explicitPorts.contains(other.port()))
                .toList();
        RedisDeployment deployment = startAvoiding(avoided, port, sentinelPort, warnings);
        others.stream()
                .filter(other -> explicitPorts.contains(other.port()))
                .forEach(other -> warnings.accept(other.warning()));
        return withProxy(deployment);
    }

    /** Starts the nodes. Each retry moves one group from its preferred ports, so there are at most two. */
    private RedisDeployment startAvoiding(
            List<PortProbe.Listener> others, int port, int sentinelPort, Consumer<String> warnings) {
        DeploymentDescription preferred = onPorts(port, sentinelPort);
        List<Integer> ports = fixedPorts(preferred);
        try {
            for (PortProbe.Listener other : others) {
                if (ports.contains(other.port())) {
                    throw new PortInUseException(other.description());
                }
            }
            return startNodes(preferred);
        } catch (PortInUseException e) {
            boolean movesSentinels = !preferred.equals(onPorts(port, FREE_PORTS))
                    && fixedPorts(preferred.with("port", "--port", null)).stream()
                            .anyMatch(e::isAt);
            if (!movesSentinels && preferred.equals(onPorts(FREE_PORTS, sentinelPort))) {
                throw e;
            }
            RedisDeployment deployment = movesSentinels
                    ? startAvoiding(others, port, FREE_PORTS, warnings)
                    : startAvoiding(others, FREE_PORTS, sentinelPort, warnings);
            warnings.accept(
                    e.reason + "; using free ports instead for the " + (movesSentinels ? "sentinels" : "nodes"));
            return deployment;
        }
    }

    /** Returns the ports of the nodes and sentinels. A description counts the nodes only for its option "ports". */
    private List<Integer> fixedPorts(DeploymentDescription declared) {
        int[] ports = declared.get("port") instanceof Integer first ? new int[] {first} : null;
        return withTwemproxyMasters(declared).with("ports", "--port", ports).fixedPorts();
    }

    private DeploymentDescription withTwemproxyMasters(DeploymentDescription declared) {
        Path twemproxy = options.twemproxy;
        if (twemproxy == null) {
            return declared;
        }
        try {
            int masters = Twemproxy.config(twemproxy).servers();
            return declared.with("masters", "--twemproxy: servers", masters);
        } catch (IllegalArgumentException | UncheckedIOException e) {
            throw new UsageException(firstLine(e));
        }
    }

    private DeploymentDescription onPorts(int port, int sentinelPort) {
        return options.description()
                .with("port", "--port", options.portOr(port))
                .with("sentinelPort", "--sentinel-port", options.sentinelPortOr(sentinelPort));
    }

    private RedisDeployment startNodes(DeploymentDescription declared) {
        try {
            DeploymentBuilder<?> builder = withTwemproxyMasters(declared).builder();
            customizer.accept(builder);
            return builder.start();
        } catch (IllegalArgumentException e) {
            throw new UsageException(firstLine(declared.withLabels(e)));
        } catch (UncheckedIOException e) {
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

    private RedisDeployment withProxy(RedisDeployment deployment) {
        Path twemproxy = options.twemproxy;
        Path predixy = options.predixy;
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
        return message == null
                ? e.toString()
                : FlagNames.in(message.lines().findFirst().orElse(message));
    }

    private static final class PortInUseException extends CommandException {
        private static final long serialVersionUID = 1L;

        private final String reason;

        PortInUseException(String reason) {
            super(reason);
            this.reason = reason;
        }

        PortInUseException(String reason, Throwable cause) {
            super(reason + "; choose other ports with --port, or for sentinels with --sentinel-port", cause);
            this.reason = reason;
        }

        boolean isAt(int port) {
            return reason.endsWith(":" + port) || reason.contains(":" + port + ": ");
        }
    }
}
