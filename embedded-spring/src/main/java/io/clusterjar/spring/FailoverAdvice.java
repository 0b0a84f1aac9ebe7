package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;

/**
 * Names what a test needs if Lettuce has not followed a failover. It inspects the connection factories, because the
 * properties may not apply to them, and because a test can heal its fault before the report is built. Loaded only if
 * Lettuce and Spring Data Redis are present.
 */
final class FailoverAdvice {
    /** With a longer timeout, a few blocked attempts can use up the 60s of a wait. */
    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_CAUSES = 32;

    /**
     * A connection factory that a failover affects.
     *
     * @param remedies a line for each setting that it lacks
     * @param hints a line for each setting that only some applications need
     */
    record Finding(String bean, ClusterNode oldMaster, List<String> remedies, List<String> hints) {}

    private FailoverAdvice() {}

    /** Returns the lines of the advice, or none if no factory needs it. */
    static List<String> of(RedisDeployment deployment, ApplicationContext context, Throwable failure) {
        try {
            boolean isUnanswered = causesOf(failure)
                    .anyMatch(it -> it instanceof RedisException && !(it instanceof RedisCommandExecutionException));
            boolean hasTimedOut = isUnanswered || causesOf(failure).anyMatch(TimeoutException.class::isInstance);
            List<Finding> findings = new ArrayList<>();
            List<LettuceFactory> factories = LettuceFactory.allIn(context);
            boolean isOnlySuspect = isUnanswered && factories.size() == 1;
            for (LettuceFactory factory : factories) {
                Optional<Finding> finding = switch (deployment) {
                    case EmbeddedCluster cluster -> ClusterAdvice.inspect(factory, cluster, hasTimedOut, isOnlySuspect);
                    case EmbeddedSentinel sentinel ->
                        SentinelAdvice.inspect(factory, sentinel, isUnanswered, isOnlySuspect);
                    case EmbeddedRedis _ -> Optional.empty();
                };
                finding.ifPresent(findings::add);
            }
            if (!isUnanswered || findings.stream().anyMatch(it -> !it.remedies.isEmpty())) {
                findings.removeIf(it -> it.remedies.isEmpty()); // The failure is probably not theirs.
            }
            return findings.isEmpty() ? List.of() : linesOf(findings);
        } catch (RuntimeException | LinkageError e) { // An unknown library version must not prevent the report.
            return List.of("Cannot inspect the connections of Lettuce: " + e);
        }
    }

    private static Stream<Throwable> causesOf(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }

    /** Returns the remedy if the command timeout is too long. */
    static Optional<String> timeoutRemedy(LettuceFactory factory) {
        Duration timeout = factory.settings().getCommandTimeout();
        boolean isUnlimited = timeout.isZero() || timeout.isNegative();
        return isUnlimited || timeout.compareTo(MAX_TIMEOUT) > 0
                ? Optional.of("Set " + ConnectionProperties.PREFIX
                        + "timeout=2s, or commandTimeout if your code configures the factory; it is now "
                        + timeout.toSeconds() + "s")
                : Optional.empty();
    }

    private static List<String> linesOf(List<Finding> findings) {
        List<String> lines = new ArrayList<>();
        findings.forEach(it -> lines.add("a failover occurred, but the bean '" + it.bean + "' still used "
                + it.oldMaster.name() + ", the old master:"));
        findings.stream().flatMap(it -> it.remedies.stream()).distinct().forEach(it -> lines.add("  " + it));
        lines.add("  Lettuce takes seconds to switch, so retry the next command"
                + " with the deployment's await().untilAsserted(..)");
        findings.stream().flatMap(it -> it.hints.stream()).distinct().forEach(it -> lines.add("  " + it));
        return lines;
    }
}
