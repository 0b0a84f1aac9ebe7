package io.clusterjar.samples.bench;

import com.github.fppt.jedismock.RedisServer;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.junit5.RedisCluster;
import java.io.IOException;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import redis.clients.jedis.Jedis;

/**
 * The programs that {@link ColdSection} times from launch to exit. Each is a class of its own, so that it loads only
 * its own library. All use the same client, and only released clusterjar API.
 */
final class ColdScenarios {
    private static final String KEY = "cart";
    private static final String VALUE = "book";

    private ColdScenarios() {}

    private static void write(String host, int port) {
        try (Jedis jedis = new Jedis(host, port)) {
            expect("OK", jedis.set(KEY, VALUE));
        }
    }

    private static void read(String host, int port) {
        try (Jedis jedis = new Jedis(host, port)) {
            expect(VALUE, jedis.get(KEY));
        }
    }

    private static void expect(String expected, String reply) {
        if (!expected.equals(reply)) {
            throw new IllegalStateException("Expected the reply " + expected + ", but got " + reply);
        }
    }

    /** Starts one node and writes a key. */
    static final class Standalone {
        private Standalone() {}

        public static void main(String[] args) {
            try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
                write(redis.initialMaster().socketAddress().getHostString(), redis.port());
            }
        }
    }

    /** Starts six nodes and writes a key. */
    static final class FirstWrite {
        private FirstWrite() {}

        public static void main(String[] args) {
            try (EmbeddedCluster cluster = WaitScenarios.cluster(3)) {
                ClusterNode master = cluster.masterOf(KEY);
                write(master.socketAddress().getHostString(), master.port());
            }
        }
    }

    /** Starts six nodes, writes a key, crashes its master, and reads the key from the new master. */
    static final class Failover {
        private Failover() {}

        public static void main(String[] args) {
            try (EmbeddedCluster cluster = WaitScenarios.cluster(3)) {
                run(cluster);
            }
        }

        static void run(EmbeddedCluster cluster) {
            ClusterNode old = cluster.masterOf(KEY);
            write(old.socketAddress().getHostString(), old.port());
            cluster.await().replicated();
            old.crash();
            ClusterNode next = cluster.await().fastForward().masterOf(KEY).isNot(old);
            read(next.socketAddress().getHostString(), next.port());
        }
    }

    /** Starts jedis-mock and writes a key. */
    static final class JedisMock {
        private JedisMock() {}

        public static void main(String[] args) throws IOException {
            run();
        }

        static void run() throws IOException {
            InetAddress loopback = InetAddress.getLoopbackAddress();
            RedisServer server = RedisServer.newRedisServer(0, loopback).start();
            try {
                write(loopback.getHostAddress(), server.getBindPort());
            } finally {
                server.stop();
            }
        }
    }

    /** Starts embedded-redis on the port in the first argument, and writes a key. */
    static final class EmbeddedRedisPeer {
        private EmbeddedRedisPeer() {}

        public static void main(String[] args) throws IOException {
            String host = InetAddress.getLoopbackAddress().getHostAddress();
            int port = Integer.parseInt(args[0]);
            redis.embedded.RedisServer server = redis.embedded.RedisServer.newRedisServer()
                    .bind(host)
                    .port(port)
                    .setting("save \"\"")
                    .build();
            server.start();
            try {
                write(host, port);
            } finally {
                server.stop();
            }
        }
    }

    /** {@link Failover} as a test with the JUnit extension. */
    @RedisCluster(masters = 3, replicas = 1)
    static final class FailoverCase {
        @Test
        void shouldKeepTheKeyWhenItsMasterCrashes(EmbeddedCluster cluster) {
            Failover.run(cluster);
        }
    }

    /** {@link JedisMock} as a test. */
    static final class JedisMockCase {
        @Test
        void shouldAcceptAWriteWhenStarted() throws IOException {
            JedisMock.run();
        }
    }

    /** Runs the only test of the class that the first argument names. */
    static final class JUnit {
        private JUnit() {}

        public static void main(String[] args) {
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClass(args[0]))
                                    .build(),
                            listener);
            TestExecutionSummary summary = listener.getSummary();
            if (!summary.getFailures().isEmpty()) {
                throw new IllegalStateException(
                        args[0] + " failed", summary.getFailures().get(0).getException());
            }
            if (summary.getTestsSucceededCount() != 1) {
                throw new IllegalStateException(args[0] + " did not run");
            }
        }
    }
}
