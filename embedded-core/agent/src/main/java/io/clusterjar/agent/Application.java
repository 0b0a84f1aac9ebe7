package io.clusterjar.agent;

/**
 * A plain Java application that runs in a simulation. The class needs a no-argument constructor. Each start of each
 * instance creates a new object, and the application's static fields begin with their initial values.
 *
 * <pre>{@code
 * public class Counter implements Application {
 *     public void start(Instance instance) {
 *         RedisClusterClient client = RedisClusterClient.create("redis://" + instance.redis().nodes().get(0));
 *         RedisClusterCommands<String, String> redis = client.connect().sync();
 *         Executors.newScheduledThreadPool(1).scheduleWithFixedDelay(() -> redis.incr("visits"), 0, 1, SECONDS);
 *     }
 * }
 * }</pre>
 *
 * <p>A Spring Boot application does not implement this interface. Pass its {@code @SpringBootApplication} class to
 * {@link SimulatedApplication} or {@link ApplicationWorkload}.
 *
 * @since 0.1.0
 */
public interface Application {
    /**
     * Starts the application on the instance's main thread, and returns when it is ready. Its other threads run until
     * the instance is killed or the run ends. Nothing needs to be closed.
     *
     * @param instance the instance that runs this object
     * @throws Exception if start-up fails. Before the first fault of the run, this fails the run. Later, the instance
     *     is killed and started again after five seconds, as a supervisor would do, and the run fails only if start-up
     *     still fails a minute after the faults have ended. An {@link Error}, such as a failed assertion, always fails
     *     the run.
     */
    void start(Instance instance) throws Exception;
}
