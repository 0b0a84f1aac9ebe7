package io.clusterjar.agent;

import io.clusterjar.simulation.Run;
import java.util.List;

/**
 * The instances of a simulated application, as a test sees them. Use this object only on the threads of its run.
 *
 * <p>Do not implement or extend this interface. Later versions may add methods.
 *
 * @since 0.1.0
 */
public interface Instances {
    /** Returns all instances of the main application in order, including those that are down. */
    List<Instance> all();

    /**
     * Returns the instance with this name, such as {@code app-1}, or {@code worker-1} of a {@link SimulatedService}.
     *
     * @throws IllegalArgumentException if there is none
     */
    Instance get(String name);

    /**
     * Returns a running instance of the main application, chosen by the seed as a load balancer would, or any of its
     * instances if none is running.
     */
    Instance any();

    /** Returns the run. */
    Run run();

    /**
     * Waits until the planned faults have ended, the deployment has converged, and every instance is running, except
     * those that the test has killed or paused. Clients may need more time to reconnect or to refresh their topology.
     *
     * @throws AssertionError if that takes more than ten minutes after the faults have ended
     */
    void awaitRecovery();
}
