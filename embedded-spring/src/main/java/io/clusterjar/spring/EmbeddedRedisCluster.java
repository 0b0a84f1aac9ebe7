package io.clusterjar.spring;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Starts a Redis Cluster for a Spring test and connects the application to it.
 *
 * <pre>{@code
 * @SpringBootTest
 * @EmbeddedRedisCluster(masters = 3, replicas = 1, betweenTests = BetweenTests.RESET)
 * class CartTest {
 *     @Autowired StringRedisTemplate redis;
 *     @Autowired EmbeddedCluster cluster;
 *     ...
 * }
 * }</pre>
 *
 * <p>Subclasses and {@code @Nested} classes inherit the annotation, and it can be used as a meta-annotation:
 *
 * <pre>{@code
 * @Retention(RUNTIME)
 * @EmbeddedRedisCluster(replicas = 1, nodeTimeout = "1s", config = "notify-keyspace-events=KEA")
 * @interface LikeProduction {}
 * }</pre>
 *
 * <p>The cluster belongs to the application context. Classes with the same context configuration and attribute values
 * share both, including the data; see {@link #betweenTests()}. An invalid attribute fails the class before the context
 * starts. The package documentation lists the beans and properties.
 *
 * @since 0.1.0
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@LocksContext
@RequiresSpring
public @interface EmbeddedRedisCluster {
    /** The number of masters, at least 1. Automatic failover requires 3. */
    int masters() default 3;

    /** The number of replicas per master, at least 0. */
    int replicas() default 0;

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

    /** The password of every Redis node, or empty for none. The application is configured with it. */
    String password() default "";

    /**
     * Whether the application connects with TLS. An SSL bundle named {@code clusterjar} with the deployment's
     * certificates replaces the application's own bundle for Redis.
     */
    boolean tls() default false;

    /**
     * Your own PEM files, as paths or {@code classpath:} locations: the nodes' certificate, its key and the CA
     * certificate. Implies {@link #tls}. By default, certificates are generated.
     */
    String[] tlsFiles() default {};

    /**
     * The ports of the Redis nodes: either the first of consecutive ports, or one port per node, masters first. By
     * default, free ports are chosen. Fixed ports collide if two cached contexts use them.
     */
    int[] ports() default {};

    /**
     * The engine that runs the nodes; at most one. Defaults to the system property {@value NodeEngine#PROPERTY}, or to
     * embedded nodes.
     */
    NodeEngine[] engine() default {};

    /**
     * Whether to record client requests from the start. {@link io.clusterjar.RedisDeployment#journal} returns them, and
     * a failure report includes the latest.
     */
    boolean journal() default false;

    /** The cleanup before each test method. By default, data, faults and roles carry over. */
    BetweenTests betweenTests() default BetweenTests.KEEP;

    /**
     * Whether to fail a test that ends with active faults, including those of earlier tests. The faults are then
     * healed.
     */
    boolean failOnFaultsLeft() default false;

    /**
     * Customizers that configure the builder before the deployment starts, for options without an attribute. Each class
     * needs a no-argument constructor.
     */
    Class<? extends DeploymentCustomizer<EmbeddedClusterBuilder>>[] customizer() default {};

    /** Default settings for the application's Redis client. By default there are none, as in production. */
    ClientDefaults clientDefaults() default ClientDefaults.NONE;
}
