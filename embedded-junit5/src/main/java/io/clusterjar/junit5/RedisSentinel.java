package io.clusterjar.junit5;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Starts masters, replicas and sentinels for a test class or method. Subclasses inherit the annotation, and it can be
 * used as a meta-annotation.
 *
 * <pre>{@code
 * @RedisSentinel(replicas = 2)
 * class OrdersTest {
 *     @Test
 *     void survivesFailover(EmbeddedSentinel redis, @Master("mymaster") ClusterNode master, UnifiedJedis jedis) {
 *         master.crash();
 *         redis.await().fastForward().masterNamed("mymaster").isNot(master);
 *         jedis.set("order:1", "book");
 *     }
 * }
 * }</pre>
 *
 * @since 0.1.0
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ExtendWith(ClusterjarExtension.class)
@ResourceLock(value = DeploymentLocks.SHARED, mode = ResourceAccessMode.READ, providers = DeploymentLocks.class)
@SuppressWarnings("exports") // only JUnit instantiates the provider of the locks
public @interface RedisSentinel {
    /** The master names. One master is started for each name. */
    String[] masters() default {"mymaster"};

    /** The number of replicas per master, at least 0. */
    int replicas() default 1;

    /** The number of sentinels, at least 1. A failover requires a majority of them. */
    int sentinels() default 3;

    /** The number of sentinels that must agree that a master is down. The default, 0, selects a majority. */
    int quorum() default 0;

    /**
     * The {@code down-after-milliseconds} option, such as {@code "500ms"}, {@code "15s"} or {@code "2m30s"}. Defaults
     * to the value in {@link #sentinelConfig}, or 30 seconds.
     */
    String downAfter() default "";

    /** The number of connected replicas that a master requires to accept writes ({@code min-replicas-to-write}). */
    int minReplicasToWrite() default 0;

    /**
     * Configuration parameters for every Redis node, each as {@code "name=value"}. Define an ACL user as
     * {@code "user=alice on >secret ~* +@read"}.
     */
    String[] config() default {};

    /**
     * Configuration files such as {@code "classpath:redis.conf"}, each a path or a {@code classpath:} location. The
     * other attributes take precedence, unless they have their default values. A {@code sentinel.conf} applies to the
     * sentinels, and sets the master names and quorums.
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
     * Options for every sentinel, each as {@code "name=value"}, such as {@code "parallel-syncs=2"}.
     *
     * @see EmbeddedSentinelBuilder#sentinelConfig
     */
    String[] sentinelConfig() default {};

    /** The password of every Redis node, or empty for none. Injected clients use it automatically. */
    String password() default "";

    /**
     * Whether clients must connect with TLS. Injected clients are configured automatically;
     * {@link io.clusterjar.RedisDeployment#tls()} returns the certificates for other clients.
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

    /** The first of the sentinels' consecutive ports. The default, 0, selects free ports. */
    int sentinelPort() default 0;

    /**
     * Whether to record client requests from the start. {@link io.clusterjar.RedisDeployment#journal} returns them, and
     * a failure report includes the latest.
     */
    boolean journal() default false;

    /**
     * Customizers that configure the builder before the deployment starts, for options without an attribute. Each class
     * needs a no-argument constructor.
     */
    Class<? extends DeploymentCustomizer<EmbeddedSentinelBuilder>>[] customizer() default {};

    /** The lifetime of the deployment. Ignored on a method, which always gets its own deployment. */
    DeploymentLifecycle lifecycle() default DeploymentLifecycle.PER_CLASS;
}
