package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Runs the extension with client libraries, or their dependencies, missing from the class path. */
@Tag("slow")
class WithoutClientsTest {
    @RedisCluster
    static class HandlesCase {
        @Test
        void works(EmbeddedCluster cluster, @Master("k") ClusterNode master, TestInfo ofJUnitItself) {
            if (cluster.masterOf("k") != master) {
                throw new AssertionError();
            }
        }
    }

    @RedisCluster
    @SuppressWarnings("deprecation")
    static class JedisCase {
        @Test
        void needsThePool(redis.clients.jedis.JedisCluster jedis) {}
    }

    @Test
    void shouldWorkWithoutClientLibraries() throws Exception {
        assertThat(messagesWithout(HandlesCase.class, "jedis", "lettuce", "redisson", "netty", "commons-pool"))
                .isEmpty();
    }

    @RedisStandalone
    static class FailingCase {
        @Test
        void fails() {
            throw new AssertionError("of another library");
        }
    }

    @Test
    void shouldReportFailuresWithoutAssertJ() throws Exception {
        assertThat(messagesWithout(FailingCase.class, "assertj"))
                .singleElement()
                .asString()
                .contains("of another library", "Redis state at test failure:");
    }

    @RedisStandalone
    static class OnlyJedisCase {
        @Test
        void works(redis.clients.jedis.UnifiedJedis jedis) {
            jedis.set("a", "1");
        }
    }

    @RedisStandalone
    static class OnlyLettuceCase {
        @Test
        void works(io.lettuce.core.api.sync.RedisCommands<String, String> lettuce) {
            lettuce.set("a", "1");
        }
    }

    @Test
    void shouldWorkWithOneClientLibrary() throws Exception {
        assertThat(messagesWithout(OnlyJedisCase.class, "lettuce", "redisson", "netty"))
                .isEmpty();
        assertThat(messagesWithout(OnlyLettuceCase.class, "jedis", "redisson", "commons-pool"))
                .isEmpty();
    }

    @Test
    void shouldNameTheMissingDependencyOfAClient() throws Exception {
        assertThat(messagesWithout(JedisCase.class, "commons-pool"))
                .singleElement()
                .asString()
                .contains("JedisCluster", "is missing from the class path", "pool2");
    }

    /** Runs a class without the jars that have the given name prefixes, and returns its failure messages. */
    private static List<?> messagesWithout(Class<?> type, String... jars) throws Exception {
        return IsolatedRunner.run(CaseRunner.class, type, jars);
    }
}
