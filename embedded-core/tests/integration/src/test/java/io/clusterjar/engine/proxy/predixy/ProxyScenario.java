package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.Predixy;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;

/**
 * A predixy in virtual time, set up like the real predixy 1.0.5 whose replies the subclasses expect. In a cluster, the
 * tags {@code {a}}, {@code {b}} and {@code {c}} belong to different masters, and that of {@code {b}} fails.
 */
abstract class ProxyScenario {
    enum Pool {
        CLUSTER,
        SENTINEL
    }

    RedisDeployment deployment;
    ProxyNode proxy;
    ProxyClient client;

    /** The master of {@code {b}} at the start. */
    ClusterNode master;

    static EmbeddedClusterBuilder cluster() {
        return EmbeddedCluster.builder().masters(3).replicas(1).nodeTimeout(Duration.ofSeconds(2));
    }

    static EmbeddedSentinelBuilder sentinel() {
        return EmbeddedSentinel.builder().replicas(1).downAfter(Duration.ofSeconds(2));
    }

    /** Returns the defaults with directives of the pool, such as {@code "ServerTimeout 1"}. */
    static Predixy predixy(String... directives) {
        Predixy predixy = Predixy.defaults();
        for (String directive : directives) {
            predixy = predixy.with(directive.split(" ")[0], directive.split(" ")[1]);
        }
        return predixy;
    }

    static RedisDeployment deploy(Pool pool, long seed) {
        return pool == Pool.CLUSTER ? cluster().startStepped(seed) : sentinel().startStepped(seed);
    }

    void start(Pool pool, String... directives) {
        start(deploy(pool, 1), predixy(directives));
    }

    /** Starts the proxy, and lets it read the topology. */
    void start(RedisDeployment started, Predixy predixy) {
        deployment = started;
        master = currentMaster();
        proxy = deployment.proxy(predixy);
        advanceMs(1_500);
        client = connect();
    }

    ProxyClient connect() {
        return new ProxyClient(proxy);
    }

    /** Returns a new client whose request has reached its server. */
    ProxyClient waitingIn(String request) {
        ProxyClient waiting = connect().send(request);
        advanceMs(10);
        return waiting;
    }

    ProxyClient subscriber() {
        ProxyClient subscriber = connect();
        subscriber.call("SUBSCRIBE {b}news");
        return subscriber;
    }

    void advanceMs(long millis) {
        deployment.clock().advance(Duration.ofMillis(millis));
    }

    ClusterNode currentMaster() {
        return deployment instanceof EmbeddedSentinel sentinel
                ? sentinel.masterNamed("mymaster")
                : ((EmbeddedCluster) deployment).masterOf("b");
    }

    void awaitPromotion() {
        if (deployment instanceof EmbeddedSentinel) {
            deployment.await().masterNamed("mymaster").isNot(master);
        } else {
            deployment.await().masterOf("b").isNot(master);
        }
    }

    @AfterEach
    void stop() {
        if (deployment != null) {
            deployment.close();
        }
    }
}
