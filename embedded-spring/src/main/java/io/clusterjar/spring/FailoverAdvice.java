package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DeploymentMode;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import java.util.ArrayList;
import java.util.List;
import org.springframework.core.env.Environment;

/** Lists the Lettuce properties that an application lacks to recover from the failover of a cluster. */
final class FailoverAdvice {
    private static final String ELECTED = "\"kind\":\"elected\"";
    private static final String TIMEOUT = ConnectionProperties.PREFIX + "timeout";
    private static final String REFRESH = ConnectionProperties.PREFIX + "lettuce.cluster.refresh.";

    private static final boolean HAS_LETTUCE = OptionalTypes.has("io.lettuce.core.RedisClient");

    private FailoverAdvice() {}

    /** A separate class, because Lettuce is optional. */
    private static final class LettuceSupport {
        /** Adaptive refresh is enabled by default in Lettuce 7, but not in Lettuce 6. */
        static boolean refreshesByDefault() {
            return !ClusterTopologyRefreshOptions.DEFAULT_ADAPTIVE_REFRESH_TRIGGERS.isEmpty();
        }
    }

    /** Returns the advice, or an empty string if no failover occurred or no property is missing. */
    static String of(RedisDeployment deployment, Environment environment) {
        if (DeploymentMode.of(deployment) != DeploymentMode.CLUSTER
                || !HAS_LETTUCE
                || "jedis".equalsIgnoreCase(environment.getProperty(ConnectionProperties.PREFIX + "client-type"))
                || !deployment.timeline().jsonLines().contains(ELECTED)) {
            return "";
        }
        List<String> missing = new ArrayList<>();
        if (!environment.containsProperty(TIMEOUT)) {
            missing.add(TIMEOUT + " is not set: a command sent to a failed master blocks for 60s");
        }
        if (!environment.containsProperty(REFRESH + "period")
                && !environment.containsProperty(REFRESH + "adaptive")
                && !LettuceSupport.refreshesByDefault()) {
            missing.add(REFRESH + "adaptive and " + REFRESH
                    + "period are not set: Lettuce may keep using the old master indefinitely");
        }
        if (missing.isEmpty()) {
            return "";
        }
        return "a failover occurred, and the application's client is not configured to recover from it:\n  "
                + String.join("\n  ", missing)
                + "\n"
                + "Set them in the application, or use clientDefaults = FAST_FAILOVER"
                + " if the test is not about the client\n";
    }
}
