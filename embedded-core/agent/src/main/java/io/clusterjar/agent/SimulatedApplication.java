package io.clusterjar.agent;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.agent.internal.junit.SimulatedApplicationExtension;
import io.clusterjar.check.Invariant;
import io.clusterjar.junit5.SimulationSetup;
import io.clusterjar.junit5.internal.SimulationTemplate;
import io.clusterjar.simulation.SanityCheck;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test method against instances of an application in a deterministic simulation, once per seed. The application,
 * its Redis client and the method all run in virtual time.
 *
 * <pre>{@code
 * @SimulatedApplication(value = Shop.class, instances = 2, faults = "application", seeds = "1..30")
 * void losesNoOrder(Instances shop, Run run) {
 *     while (!run.isOver()) {
 *         Instance instance = shop.any();
 *         try {
 *             instance.execute(() -> instance.bean(Orders.class).place("book"));
 *         } catch (InstanceDownException | DataAccessException e) {
 *             run.reached("order-refused");
 *         }
 *         run.sleep(Duration.ofSeconds(1));
 *     }
 *     shop.awaitRecovery();
 *     ...
 * }
 * }</pre>
 *
 * <p>Seeds, replay lines, shrinking and the failure report work as for {@link io.clusterjar.junit5.SimulatedCluster}.
 *
 * <p>Each run starts the deployment, begins the faults and starts the instances. It then creates a new test object in
 * its own class loader (see {@link ApplicationWorkload}), and calls the {@code @BeforeEach} methods, the test method
 * and the {@code @AfterEach} methods in virtual time. {@code @AfterEach} is skipped if an invariant or an instance fails
 * the run. The parameters of these methods can be {@link Instances}, {@link Instance} (the first one), {@code Run},
 * {@code History} and the deployment, such as {@code EmbeddedCluster}. The test method and {@code @BeforeEach} can also
 * take JDK and JUnit types that other extensions provide, such as {@code TestInfo}.
 *
 * <p>JUnit also creates a test object of its own, which runs nothing. What would initialize only that object is
 * refused: {@code @BeforeAll} methods, constructor parameters, and fields that an extension injects, unless the value
 * is of a JDK or JUnit type.
 *
 * <p>{@code @Nested}, assumptions, AssertJ and Awaitility work. Spring's test annotations, such as
 * {@code @ActiveProfiles}, would not reach the instances, and fail the test.
 *
 * @since 0.1.0
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@TestTemplate
@SimulationTemplate
@ExtendWith(SimulatedApplicationExtension.class)
public @interface SimulatedApplication {
    /** The application: its {@code @SpringBootApplication} class, or an {@link Application}. */
    Class<?> value();

    /** The number of instances, from 1 to 32. Their names are {@code app-1}, {@code app-2} and so on. */
    int instances() default 1;

    /**
     * Properties of every instance, each as {@code "name=value"}.
     *
     * @see ApplicationWorkload#property
     */
    String[] properties() default {};

    /** The active Spring profiles. */
    String[] profiles() default {};

    /**
     * Spring configuration classes to add, whose beans replace the application's beans of the same name.
     *
     * @see ApplicationWorkload#imports
     */
    Class<?>[] imports() default {};

    /**
     * Whether Spring Boot starts its web server, which the test reaches at {@code http://app:8080}.
     *
     * @see ApplicationWorkload#webServer
     * @since 0.1.0
     */
    boolean webServer() default false;

    /**
     * Further applications that run beside this one; at most 16.
     *
     * @since 0.1.0
     */
    SimulatedService[] services() default {};

    /**
     * Packages whose static fields belong to each instance, although the simulation shares them by default.
     *
     * @see ApplicationWorkload#packages
     */
    String[] packages() default {};

    /** The kind of Redis deployment. */
    DeploymentType deployment() default DeploymentType.CLUSTER;

    /** The number of masters of a cluster. Other deployments have one. */
    int masters() default 3;

    /** The number of replicas per master, at least 0. */
    int replicas() default 1;

    /**
     * The {@code cluster-node-timeout} or Sentinel's {@code down-after-milliseconds}, such as {@code "500ms"} or
     * {@code "15s"}. Defaults to that of the deployment's builder.
     */
    String nodeTimeout() default "";

    /** The number of connected replicas that a master requires to accept writes ({@code min-replicas-to-write}). */
    int minReplicasToWrite() default 0;

    /** The password of the Redis nodes. The default is none. */
    String password() default "";

    /** Configuration parameters for every Redis node, each as {@code "name=value"}. */
    String[] config() default {};

    /**
     * The data that the deployment starts with, as a path or a {@code classpath:} location. The default is none.
     *
     * @see io.clusterjar.DeploymentBuilder#initialData(String)
     */
    String initialData() default "";

    /**
     * The server that the nodes emulate; at most one. Defaults to the system property {@value ServerVersion#PROPERTY},
     * or else to Redis 7.2. With {@link #modules} on embedded nodes, that default is Redis 8.8.
     */
    ServerVersion[] version() default {};

    /**
     * The modules that every Redis node loads. Each needs its artifact on the class path. The default is none.
     *
     * @since 0.1.0
     */
    RedisModule[] modules() default {};

    /**
     * Customizers for the builder of the {@link #deployment}, for options without an attribute. Each class needs a
     * no-argument constructor.
     */
    Class<? extends DeploymentCustomizer<?>>[] customizer() default {};

    /** The seeds, as numbers and ranges such as {@code "1..100"} or {@code "7, 100..120"}; at most 10,000. */
    String seeds() default "1..10";

    /**
     * The faults to inject; none by default. The value is a {@link io.clusterjar.simulation.plan.FaultMix}, such as
     * {@code "application"}, or a fault plan, such as {@code "@5s+40s pause client(app-1)"}.
     */
    String faults() default "";

    /**
     * The maximum length of the fault phase in virtual time, such as {@code "15s"} or {@code "2m30s"}. The default is
     * one minute, or one hour if {@link #faults} is empty.
     */
    String duration() default "";

    /** The invariants to check. Each class needs a no-argument constructor, and runs outside the run's class loader. */
    Class<? extends Invariant>[] invariants() default {};

    /** Callbacks that configure the simulation further, in order. Each class needs a no-argument constructor. */
    Class<? extends SimulationSetup>[] setup() default {};

    /**
     * The checks to turn off. By default, the last seed fails if the seeds together have tested nothing, for example
     * because the method has returned before the first fault.
     *
     * @since 0.1.0
     */
    SanityCheck[] waive() default {};
}
