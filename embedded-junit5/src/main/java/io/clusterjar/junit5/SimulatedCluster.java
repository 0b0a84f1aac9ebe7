package io.clusterjar.junit5;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.check.Invariant;
import io.clusterjar.simulation.SanityCheck;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test method as a deterministic simulation, once per seed. Each run has its own cluster in virtual time. The
 * method contains ordinary blocking code, and the same seed always produces the same run.
 *
 * <pre>{@code
 * @SimulatedCluster(replicas = 1, faults = "standard", seeds = "1..200")
 * void losesNoOrder(Run run, RedisClusterClient jedis) {
 *     Orders orders = new Orders(jedis);            // application code
 *     while (!run.isOver()) {
 *         orders.place("book");
 *         run.sleep(Duration.ofSeconds(1));
 *     }
 *     ...
 * }
 * }</pre>
 *
 * <p>Each seed is a separate test, named like {@code seed 17}. A failure message contains the faults, the cluster state
 * and the path of the timeline. Use {@code -Dclusterjar.seed=17} to run one seed, or {@code clusterjar.replay} to run a
 * replay line. With {@code -Dclusterjar.shrink=true}, a failing run is reduced to the faults that cause the failure.
 * Shrinking calls the method repeatedly on the same instance, without {@code @BeforeEach}. These settings can also be
 * JUnit configuration parameters or environment variables, such as {@code CLUSTERJAR_SEED}.
 *
 * <p>A run starts the cluster, resolves the parameters and calls {@code @BeforeEach}. Fault injection then begins, and
 * the method runs on a simulated thread; {@code run.thread(..)} starts further threads. When the method returns or
 * {@link #duration} elapses, all faults are healed and {@code Run.isOver()} returns true. The method must then return.
 * Finally, the cluster must converge, the invariants are checked, and {@code @AfterEach} runs.
 *
 * <p>The injectable parameters are {@code Run}, {@code EmbeddedCluster}, {@code Network}, {@code ClusterClock},
 * {@code Await}, {@code Journal}, {@code ClusterNode} (with {@link Master}, {@link Replica} or {@link Node}),
 * {@code ClientView} (with {@link View}), any number of {@code SimulatedClient}s, and {@code History}, in which those
 * clients then record their operations. With Jedis, {@link SimulatedJedis} also provides {@code UnifiedJedis},
 * {@code RedisClusterClient}, {@code JedisCluster} and, with a node qualifier, {@code Jedis}.
 *
 * @since 0.1.0
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@TestTemplate
@ExtendWith(SimulatedClusterExtension.class)
public @interface SimulatedCluster {
    /** The number of masters, at least 1. Automatic failover requires 3. */
    int masters() default 3;

    /** The number of replicas per master, at least 0. */
    int replicas() default 1;

    /**
     * The {@code cluster-node-timeout}, such as {@code "500ms"}, {@code "15s"} or {@code "2m30s"}. Defaults to the
     * value in {@link #config}, or 15 seconds.
     */
    String nodeTimeout() default "";

    /** The number of connected replicas that a master requires to accept writes ({@code min-replicas-to-write}). */
    int minReplicasToWrite() default 0;

    /**
     * Configuration parameters for every Redis node, each as {@code "name=value"}. Define an ACL user as
     * {@code "user=alice on >secret ~* +@read"}.
     */
    String[] config() default {};

    /**
     * Configuration files such as {@code "classpath:redis.conf"}, each a path or a {@code classpath:} location. The
     * other attributes take precedence, unless they have their default values.
     *
     * @see io.clusterjar.DeploymentBuilder#configFile(String)
     */
    String[] configFile() default {};

    /**
     * The ACL file of every Redis node, as a path or a {@code classpath:} location. The default is none.
     *
     * @see io.clusterjar.DeploymentBuilder#aclFile(String)
     */
    String aclFile() default "";

    /**
     * The data that the deployment starts with and that a reset restores, as a path or a {@code classpath:} location.
     * The default is none.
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
     * Customizers that configure the builder before the deployment starts, for options without an attribute. Each class
     * needs a no-argument constructor.
     */
    Class<? extends DeploymentCustomizer<EmbeddedClusterBuilder>>[] customizer() default {};

    /** The seeds, as numbers and ranges such as {@code "1..100"} or {@code "7, 100..120"}; at most 10,000. */
    String seeds() default "1..10";

    /**
     * The faults to inject; none by default. The value is a {@link io.clusterjar.simulation.plan.FaultMix}, such as
     * {@code "standard"} or {@code "standard perMinute=12 crash=0"}, or a fault plan, such as {@code "@5s+20s crash
     * master(cart:42)"}. In a plan, a Jedis client is {@code client(jedis)}, a {@code SimulatedClient} is
     * {@code client(client)}, and a client with {@link View} has the name of its view.
     */
    String faults() default "";

    /**
     * The maximum length of the fault phase in virtual time, such as {@code "500ms"}, {@code "15s"} or {@code "2m30s"}.
     * The default is one minute, or one hour if {@link #faults} is empty.
     */
    String duration() default "";

    /** The invariants to check. Each class needs a no-argument constructor. */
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
