package io.clusterjar.frameworks;

import io.clusterjar.ChaosSpec;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.port.time.Durations;

/** The logic that the chaos annotations of JUnit and Spring share. */
public final class DeclaredChaos {
    private DeclaredChaos() {}

    /**
     * Converts the attributes of an annotation.
     *
     * @throws IllegalArgumentException if an attribute is invalid
     */
    public static ChaosSpec spec(String faults, long seed, String duration, double speed) {
        ChaosSpec spec = ChaosSpec.of(faults).seed(seed).speed(speed);
        return duration.isBlank() ? spec : spec.duration(Durations.parse("duration", duration));
    }

    /** Throws the error of a plan whose handle the test has neither awaited nor closed. */
    public static void throwUnreported(RedisDeployment deployment) {
        Handles.deployment(deployment).chaos().throwUnreported();
    }
}
