package io.clusterjar.spring;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedRedisBuilder;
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
 * Starts a standalone Redis with optional replicas for a Spring test and connects the application to the master.
 *
 * <pre>{@code
 * @SpringBootTest
 * @EmbeddedRedisStandalone
 * class SessionsTest {
 *     @Autowired StringRedisTemplate redis;
 *     @Autowired ClusterClock clock;
 *
 *     @Test
 *     void forgetsSessionsInTime() {
 *         redis.opsForValue().set("session:1", "alice", Duration.ofMinutes(30));
 *         clock.advance(Duration.ofMinutes(31));
 *         assertThat(redis.opsForValue().get("session:1")).isNull();
 *     }
 * }
 * }</pre>
 *
 * <p>See {@link EmbeddedRedisCluster} for inheritance and context caching. A class can have only one annotation from
 * this package.
 *
 * @since 0.1.0
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@LocksContext
@RequiresSpring
public @interface EmbeddedRedisStandalone {
    /** The number of replicas per master, at least 0. */
    int replicas() default 0;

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
     * default, free ports are chosen.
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
    Class<? extends DeploymentCustomizer<EmbeddedRedisBuilder>>[] customizer() default {};

    /** Default settings for the application's Redis client. By default there are none, as in production. */
    ClientDefaults clientDefaults() default ClientDefaults.NONE;
}
