package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.engine.port.time.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.context.ApplicationContext;

/**
 * Names what a test needs if Lettuce has not followed a failover. It inspects the connection factories, because the
 * properties may not apply to them, and because a test can heal its fault before the report is built. Loaded only if
 * Lettuce and Spring Data Redis are present.
 */
final class FailoverAdvice {
    /** With a longer timeout, a few blocked attempts can use up the 60s of a wait. */
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(10);

    /**
     * A connection factory that a failover affects.
     *
     * @param remedies a line for each setting that it lacks
     */
    record Finding(String bean, ClusterNode oldMaster, List<String> remedies) {}

    private FailoverAdvice() {}

    /** Returns the lines of the advice, or none if no factory needs it. */
    static List<String> of(RedisDeployment deployment, ApplicationContext context, Throwable failure) {
        try {
            List<Finding> findings = new ArrayList<>();
            for (LettuceFactory factory : LettuceFactory.allIn(context)) {
                if (deployment instanceof EmbeddedCluster cluster) {
                    ClusterAdvice.inspect(factory, cluster, failure).ifPresent(findings::add);
                } else if (deployment instanceof EmbeddedSentinel sentinel) {
                    SentinelAdvice.inspect(factory, sentinel).ifPresent(findings::add);
                }
            }
            if (findings.stream().anyMatch(it -> !it.remedies.isEmpty())) {
                findings.removeIf(it -> it.remedies.isEmpty()); // The failure is probably not theirs.
            }
            return findings.isEmpty() ? List.of() : linesOf(findings);
        } catch (RuntimeException | LinkageError e) { // An unknown library version must not prevent the report.
            return List.of("Cannot inspect the connections of Lettuce: " + e);
        }
    }

    /** Returns the remedy if the command timeout is too long. */
    static Optional<String> timeoutRemedy(LettuceFactory factory) {
        Duration timeout = factory.settings().getCommandTimeout();
        boolean isUnlimited = timeout.isZero() || timeout.isNegative();
        return isUnlimited || timeout.compareTo(MAX_TIMEOUT) > 0
                ? Optional.of("Set " + ConnectionProperties.PREFIX + "timeout=2s (in code: commandTimeout); it is now "
                        + Durations.format(timeout))
                : Optional.empty();
    }

    private static List<String> linesOf(List<Finding> findings) {
        List<String> lines = new ArrayList<>();
        findings.forEach(it -> lines.add("a failover occurred, but the bean '" + it.bean + "' stayed on "
                + it.oldMaster.name() + ", the old master:"));
        findings.stream().flatMap(it -> it.remedies.stream()).distinct().forEach(it -> lines.add("  " + it));
        lines.add(
                "  Lettuce takes several seconds to switch, so retry the next command with await().untilAsserted(..)");
        return lines;
    }
}
