package io.clusterjar.samples;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Predixy;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.ServerVersion;
import io.clusterjar.SlotRange;
import io.clusterjar.StartFailedException;
import io.clusterjar.Twemproxy;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;

/** The {@code serve} command: runs a deployment on fixed ports until interrupted. */
final class ServeCommand {
    private ServeCommand() {}

    /**
     * Starts the deployment, prints its addresses, and blocks until {@code interrupted} is counted down or the JVM
     * exits. All ports are released on return.
     *
     * @throws UsageException if the deployment cannot be started
     */
    static void serve(ServeOptions options, PrintStream out, CountDownLatch interrupted) {
        try (RedisDeployment deployment = start(options)) {
            openProxy(deployment, options);
            String description = describe(deployment, options);
            Thread closer = new Thread(deployment::close, "clusterjar-shutdown");
            if (addHook(closer)) {
                out.print(description);
                out.flush();
                await(deployment, options, out, interrupted);
                removeHook(closer);
            }
        }
    }

    private static RedisDeployment start(ServeOptions options) {
        try {
            Path twemproxy = options.twemproxy();
            if (twemproxy != null) {
                return configured(
                                EmbeddedRedis.builder()
                                        .masters(Twemproxy.config(twemproxy).servers())
                                        .replicas(options.replicas()),
                                options)
                        .start();
            }
            if (options.standalone()) {
                return configured(EmbeddedRedis.builder().replicas(options.replicas()), options)
                        .start();
            }
            if (!options.sentinel().isEmpty()) {
                return configured(
                                EmbeddedSentinel.builder()
                                        .masters(options.sentinel().toArray(new String[0]))
                                        .replicas(options.replicas())
                                        .sentinels(options.sentinels())
                                        .sentinelPort(options.sentinelPort()),
                                options)
                        .start();
            }
            return configured(
                            EmbeddedCluster.builder().masters(options.masters()).replicas(options.replicas()), options)
                    .start();
        } catch (IllegalArgumentException | UncheckedIOException e) {
            throw new UsageException(firstLine(e));
        } catch (StartFailedException e) {
            String reason = firstLine(e.getCause() instanceof Exception cause ? cause : e);
            throw new UsageException(
                    e.getCause() instanceof AwaitTimeoutException
                            ? "the nodes did not converge with this configuration: " + reason
                            : reason.toLowerCase(Locale.ROOT).contains("cannot listen on")
                                    ? reason + "; choose other ports with --port"
                                    : reason);
        }
    }

    private static void openProxy(RedisDeployment deployment, ServeOptions options) {
        Path twemproxy = options.twemproxy();
        Path predixy = options.predixy();
        try {
            if (twemproxy != null) {
                deployment.proxy(Twemproxy.config(twemproxy));
            } else if (predixy != null) {
                deployment.proxy(Predixy.config(predixy));
            }
        } catch (IllegalArgumentException | UncheckedIOException | StartFailedException e) {
            throw new UsageException(firstLine(e));
        }
    }

    private static <B extends DeploymentBuilder<B>> B configured(B builder, ServeOptions options) {
        builder.port(options.port()).config(options.config());
        ServerVersion version = options.version();
        if (version != null) {
            builder.version(version);
        }
        if (options.tls()) {
            builder.tls();
        }
        Path directory = options.directory();
        if (directory != null) {
            builder.directory(directory);
        }
        String password = options.password();
        return password == null ? builder : builder.password(password);
    }

    private static String firstLine(Exception e) {
        String message = e.getMessage();
        return message == null ? e.toString() : message.lines().findFirst().orElse(message);
    }

    private static String describe(RedisDeployment deployment, ServeOptions options) {
        StringBuilder text = new StringBuilder();
        for (ClusterNode node : deployment.nodes()) {
            text.append(node.address()).append("  ").append(role(node, options)).append('\n');
        }
        if (deployment instanceof EmbeddedSentinel redis) {
            redis.sentinels()
                    .forEach(sentinel -> text.append(sentinel.address()).append("  sentinel\n"));
        }
        int port = options.sentinel().isEmpty() ? options.port() : options.sentinelPort();
        String cluster = deployment instanceof EmbeddedCluster ? " -c" : "";
        for (ServerNode server : deployment.servers()) {
            if (server instanceof ProxyNode) {
                text.append(server.address()).append("  ").append(server.name()).append('\n');
                port = server.port();
                cluster = "";
            }
        }
        String password = options.password() == null ? "" : " --askpass";
        String tls =
                deployment.usesTls() ? " --tls --cacert " + deployment.tls().caCertificate() : "";
        text.append("\nConnect with:  redis-cli")
                .append(tls)
                .append(cluster)
                .append(" -p ")
                .append(port);
        text.append(password).append("\nPress Ctrl-C to stop.\n");
        return text.toString();
    }

    private static String role(ClusterNode node, ServeOptions options) {
        Optional<ClusterNode> master = node.master();
        if (master.isPresent()) {
            return "replica of " + master.get().address();
        }
        if (node.deployment() instanceof EmbeddedSentinel redis) {
            return "master "
                    + options.sentinel().stream()
                            .filter(name -> redis.masterNamed(name) == node)
                            .collect(Collectors.joining(" "));
        }
        return !(node.deployment() instanceof EmbeddedCluster)
                ? "master"
                : "master of slots "
                        + node.slots().stream().map(SlotRange::toString).collect(Collectors.joining(" "));
    }

    private static void await(
            RedisDeployment deployment, ServeOptions options, PrintStream out, CountDownLatch interrupted) {
        Integer restartSeconds = options.restartSeconds();
        try {
            if (restartSeconds != null) {
                new Supervisor(deployment, restartSeconds, out).watch(interrupted);
            }
            interrupted.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Registers the hook. Returns false if the JVM is already shutting down. */
    private static boolean addHook(Thread closer) {
        try {
            Runtime.getRuntime().addShutdownHook(closer);
            return true;
        } catch (IllegalStateException e) {
            return false;
        }
    }

    private static void removeHook(Thread closer) {
        try {
            Runtime.getRuntime().removeShutdownHook(closer);
        } catch (IllegalStateException e) {
            // The JVM is shutting down. The hook closes the deployment, and close() is idempotent.
            return;
        }
    }
}
