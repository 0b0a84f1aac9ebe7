package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.access.Handles;
import io.clusterjar.frameworks.recovery.LettuceRecovery;
import io.clusterjar.frameworks.recovery.Reflected;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.SingletonBeanRegistry;

/**
 * Names the remedy for a Lettuce connection factory that stays on a master which the sentinels have replaced. It
 * inspects connections instead of active faults, because a test can heal its fault before the report is built.
 */
final class SentinelAdvice {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_CAUSES = 32;

    private SentinelAdvice() {}

    /** Returns the lines of the advice, or none if no factory needs it. Creates no bean and no connection. */
    static List<String> of(EmbeddedSentinel deployment, SingletonBeanRegistry beans, Throwable failure) {
        try {
            for (String name : beans.getSingletonNames()) {
                Object bean = beans.getSingleton(name);
                Reflected factory = new Reflected(
                        bean == null ? null : Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean));
                Optional<ClusterNode> old = ignoresSentinelEvents(factory)
                        ? replacedMasterOf(factory, deployment, failure)
                        : Optional.empty();
                if (old.isPresent()) {
                    return advice(name, factory, old.get());
                }
            }
            return List.of();
        } catch (RuntimeException e) { // An unknown library version must not prevent the rest of the report.
            return List.of("Cannot inspect the connections of Lettuce: " + e);
        }
    }

    /** With any {@code ReadFrom}, Spring opens a master/replica connection, which subscribes to the sentinels. */
    private static boolean ignoresSentinelEvents(Reflected factory) {
        return factory.isA("LettuceConnectionFactory")
                && !factory.field("client").isNull() // A mock or a stopped factory has none.
                && factory.field("configuration").isA("RedisSentinelConfiguration")
                && factory.field("clientConfiguration")
                        .call("getReadFrom")
                        .as(Optional.class)
                        .isEmpty();
    }

    private static Optional<ClusterNode> replacedMasterOf(
            Reflected factory, EmbeddedSentinel deployment, Throwable failure) {
        String name =
                factory.field("configuration").call("getMaster").call("getName").as(String.class);
        if (deployment.sentinels().stream()
                .noneMatch(it -> it.isRunning() && it.masterNamed(name).isPresent())) {
            return Optional.empty();
        }
        ClusterNode master = deployment.masterNamed(name);
        LettuceRecovery client = new LettuceRecovery(factory.field("client").as(Object.class), deployment);
        return deployment.nodes().stream()
                .filter(node -> !node.equals(master))
                .filter(node -> client.isConnectedTo(node.port()) || hasTimedOutDuringPowerLoss(node, failure))
                .findFirst();
    }

    /** Healing a power loss resets a busy connection. The node remains a master until a sentinel demotes it. */
    private static boolean hasTimedOutDuringPowerLoss(ClusterNode node, Throwable failure) {
        return node.isRunning()
                && node.isMaster()
                && Handles.deployment(node.deployment()).nodeController().isLatestFaultAPowerLoss(Handles.server(node))
                && Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(MAX_CAUSES)
                        .anyMatch(cause -> new Reflected(cause).isA("RedisCommandTimeoutException"));
    }

    private static List<String> advice(String bean, Reflected factory, ClusterNode old) {
        List<String> lines = new ArrayList<>();
        lines.add("a failover occurred, but the bean '" + bean + "' stayed on " + old.name() + ", the old master:");
        lines.add("  Lettuce does not leave a paused or unreachable master, in production or with FAST_FAILOVER");
        lines.add(
                BootVersion.CURRENT.hasReadFromProperty()
                        ? "  Set " + ConnectionProperties.PREFIX
                                + "lettuce.read-from=upstream, so that it follows the sentinels"
                        : "  Call readFrom(ReadFrom.UPSTREAM) in a LettuceClientConfigurationBuilderCustomizer bean");
        lines.add(
                "  If you create the factory, call readFrom(ReadFrom.UPSTREAM) on LettuceClientConfiguration.builder()");
        if (DEFAULT_TIMEOUT.equals(
                factory.field("clientConfiguration").call("getCommandTimeout").value())) {
            lines.add("  Also set " + ConnectionProperties.PREFIX
                    + "timeout=2s, or that builder's commandTimeout: a command now blocks for 60s");
        }
        if (factory.field("clientConfiguration").isA("DefaultLettucePoolingClientConfiguration")) {
            lines.add("  Failed transactions can then exhaust the pool: set " + ConnectionProperties.PREFIX
                    + "lettuce.pool.enabled=false");
        }
        lines.add("  The switch still takes several seconds, so retry the next command with await().untilAsserted(..)");
        return lines;
    }
}
