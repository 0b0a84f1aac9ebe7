package io.clusterjar.frameworks;

import io.clusterjar.RedisDeployment;

/**
 * The deployment of a simulation, as the agent passes it to the Spring integration. An application context that has it
 * as the singleton {@link #BEAN} connects to it, and starts no deployment of its own.
 */
public record SimulatedDeployment(RedisDeployment deployment) {
    /** The name of the singleton. */
    public static final String BEAN = "clusterjarSimulatedDeployment";
}
