package io.clusterjar.agent;

/**
 * The test code of an {@link ApplicationWorkload}, which drives and checks the instances. The class needs a no-argument
 * constructor. Each run creates a new object in the run's class loader.
 *
 * <p>A scenario runs in virtual time and may block. It has its own threads, static fields and network endpoint, which
 * no generated fault affects.
 *
 * @since 0.1.0
 */
public interface Scenario {
    /**
     * Runs the scenario. Called when every instance has started. The instances are killed when this method has returned
     * and all threads from {@link io.clusterjar.simulation.Run#thread} have ended.
     *
     * @throws Exception to fail the run
     */
    void run(Instances instances) throws Exception;
}
